// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A zone of {@code up --engine kubernetes}, as a project's owner, an operator and the administrator use it.
 */
@Tag("kubernetes")
@Tag("machines")
@Isolated("a control plane and two nodes need both CPUs of a small machine")
class KubernetesEngineTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith(EmbeddedZone.onKubernetes("--nodes=2", "--no-elections"));
    }

    @Nested
    @Order(1)
    class SigningIn extends ConsoleAccess {
        SigningIn() {
            super(zone());
        }
    }

    @Nested
    class Machines extends EnrolledMachines {
        Machines() {
            super(zone());
        }
    }
}
