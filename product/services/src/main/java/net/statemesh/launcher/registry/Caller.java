// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import java.util.List;
import java.util.Set;

/** An authenticated client of the token service. */
sealed interface Caller {
    String name();

    /** A user, a service account or a component, as the API server knows it. */
    record User(String name, List<String> groups) implements Caller {}

    /** A node that pulls for one of its pods. It can pull only the repositories that the pod's containers name. */
    record Pod(String namespace, String account, Set<String> repositories) implements Caller {
        @Override
        public String name() {
            return "system:serviceaccount:" + namespace + ":" + account;
        }

        /** The identity for which role bindings are checked. */
        User serviceAccount() {
            return new User(
                    name(),
                    List.of("system:serviceaccounts", "system:serviceaccounts:" + namespace, "system:authenticated"));
        }
    }
}
