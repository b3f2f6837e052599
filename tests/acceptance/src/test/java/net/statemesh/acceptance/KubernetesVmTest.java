// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** Virtual machines on nodes with the upstream kubelet. */
@Tag("kubernetes")
@Tag("machines")
@Tag("long")
@Isolated("a control plane, three nodes and an emulated guest need both CPUs of a small machine")
class KubernetesVmTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith(EmbeddedZone.onKubernetes("--no-elections"));
    }

    @BeforeAll
    void enable() {
        zone().admin().ok("vms", "enable");
    }

    @Nested
    @ZoneLocks.Alone
    class Tiny extends TinyVmLife {
        Tiny() {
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
}
