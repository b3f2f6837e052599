// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** File systems on the embedded API server, in a zone of their own, because these tests stop nodes. */
@Tag("acceptance")
@Tag("long")
@Isolated("each mount and each service is a JVM")
class FileSystemTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith("--no-elections", "--validators=0");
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
            zone.kill("storage-" + node);
            zone.kill("agent-" + node);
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
