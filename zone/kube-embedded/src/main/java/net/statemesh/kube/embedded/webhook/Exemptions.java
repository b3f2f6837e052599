// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.webhook;

import java.util.List;
import net.statemesh.kube.embedded.request.ResourceCall;

/**
 * What no webhook is asked about, so that a broken one stops neither the zone nor its own removal. Beside what is named here, that is
 * the configurations of webhooks, all that nodes do, their status and their leases.
 *
 * @param users whatever they do
 * @param namespaces whatever is in them
 */
public record Exemptions(List<String> users, List<String> namespaces) {

    public static final Exemptions NONE = new Exemptions(List.of(), List.of());

    public Exemptions {
        users = List.copyOf(users);
        namespaces = List.copyOf(namespaces);
    }

    boolean cover(ResourceCall call) {
        return call.type().group().equals(Hook.GROUP)
                || !call.user().node().isEmpty()
                || (call.type().id().equals("nodes")
                        && call.path().subresource().equals("status"))
                || (call.namespace().equals("kube-node-lease")
                        && call.type().plural().equals("leases"))
                || users.contains(call.user().name())
                || namespaces.contains(call.namespace());
    }
}
