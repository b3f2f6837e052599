// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

/** File systems and buckets on the embedded API server. These tests stop nodes. */
@Tag("acceptance")
class SharedStorageTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.start();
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
    @Tag("soak")
    class BucketsUnderLoad extends BucketFaults {
        BucketsUnderLoad() {
            super(zone());
        }
    }

    @Nested
    @Order(3)
    @Tag("soak")
    class Faults extends FileSystemFaults {
        Faults() {
            super(zone());
        }
    }
}
