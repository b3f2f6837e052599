// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

/**
 * A zone of {@code up --engine kubernetes}, as a project's owner, an operator and the administrator use it.
 */
@Tag("machines")
class KubernetesEngineTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith(EmbeddedZone.onKubernetes("--no-elections"));
    }

    @BeforeAll
    void enableVirtualMachines() {
        zone().admin().ok("vms", "enable");
    }

    @Nested
    @Order(1)
    @Tag("soak")
    class SigningIn extends ConsoleAccess {
        SigningIn() {
            super(zone());
        }
    }

    @Nested
    @Order(2)
    @Tag("soak")
    class Builds extends ZoneBuilds {
        Builds() {
            super(zone());
        }
    }

    @Nested
    @Order(3)
    @Tag("soak")
    class VirtualMachines extends TinyVmLife {
        VirtualMachines() {
            super(zone());
        }

        @Override
        List<Runnable> componentRestarts(String node) {
            return List.of(restart(node, "storage"), restart(node, "kubelet"), restart("control-1", "zone-master"));
        }

        private Runnable restart(String machine, String service) {
            return () -> zone.admin()
                    .on(machine, "statemesh host stop %1$s && statemesh host start %1$s".formatted(service))
                    .succeeded();
        }
    }

    @Nested
    @Order(4)
    @Tag("soak")
    class WithFullQuota extends FullQuota {
        WithFullQuota() {
            super(zone());
        }
    }

    @Nested
    @Order(5)
    class WithInterruptedPull extends InterruptedPull {
        WithInterruptedPull() {
            super(zone());
        }
    }

    @Nested
    @Order(6)
    class Machines extends EnrolledMachines {
        Machines() {
            super(zone());
        }
    }
}
