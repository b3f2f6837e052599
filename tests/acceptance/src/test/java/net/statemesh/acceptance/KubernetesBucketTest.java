// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Buckets in a zone with a control machine and upstream kubelets. */
@Tag("kubernetes")
@Tag("machines")
@Tag("long")
@Isolated("a control plane and its nodes need both CPUs of a small machine")
class KubernetesBucketTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith(EmbeddedZone.onKubernetes("--nodes=2", "--no-elections"));
    }

    @Nested
    class Life extends BucketLife {
        Life() {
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
}
