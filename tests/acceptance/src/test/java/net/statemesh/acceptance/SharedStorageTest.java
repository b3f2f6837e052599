// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

/** File systems and buckets on the embedded API server, in a zone of their own, because these tests stop nodes. */
@Tag("acceptance")
class SharedStorageTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith("--no-elections", "--validators=0");
    }

    @Nested
    @Order(1)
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
    @Order(2)
    class BucketsUnderLoad extends BucketFaults {
        BucketsUnderLoad() {
            super(zone());
        }
    }

    @Nested
    @Order(3)
    class Faults extends FileSystemFaults {
        Faults() {
            super(zone());
        }
    }
}
