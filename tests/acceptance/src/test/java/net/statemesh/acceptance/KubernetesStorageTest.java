// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** File systems and buckets on enrolled nodes with the upstream kubelet. */
@Tag("machines")
@Tag("soak")
class KubernetesStorageTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith(EmbeddedZone.onKubernetes(
                "--nodes=" + Integer.getInteger("statemesh.files.nodes", 3), "--no-elections"));
    }

    @Nested
    @Order(1)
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
    @Order(2)
    class Buckets extends BucketLife {
        Buckets() {
            super(zone());
        }

        /** The endpoint of a zone on one machine has a loopback address. */
        @Test
        @Order(8)
        void backupToAPrivateAddressIsRefused() {
            assertThat(volumes("backup", "diary-data", "--to", "s3://photos/diary")
                            .err())
                    .contains("SM-VOLUME-003", "has a private or link-local address");
        }
    }

    @Nested
    @Order(3)
    class BucketsUnderLoad extends BucketFaults {
        BucketsUnderLoad() {
            super(zone());
        }
    }

    @Nested
    @Order(4)
    class Faults extends FileSystemFaults {
        Faults() {
            super(zone());
        }
    }
}
