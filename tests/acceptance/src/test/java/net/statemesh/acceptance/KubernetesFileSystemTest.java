// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** File systems on enrolled nodes with the upstream kubelet. */
@Tag("kubernetes")
@Tag("machines")
@Isolated("each mount and each service is a JVM")
class KubernetesFileSystemTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith(EmbeddedZone.onKubernetes(
                "--nodes=" + Integer.getInteger("statemesh.files.nodes", 3), "--no-elections"));
    }

    @Nested
    @Tag("seaweedfs")
    @ZoneLocks.Alone
    class Use extends FileSystemLife {
        Use() {
            super(zone(), "198.51.100");
        }

        @Override
        void restartNodeServices(String node) {
            for (String verb : List.of("stop", "start")) {
                zone.admin()
                        .ok("dev", "node", "exec", node, "--", Shell.statemesh(), "host", verb, "storage", "kubelet");
            }
        }
    }

    @Nested
    @ZoneLocks.Alone
    class Faults extends FileSystemFaults {
        Faults() {
            super(zone());
        }
    }
}
