// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Buckets on the embedded API server, in a zone with billing. */
@Tag("acceptance")
@Tag("long")
class BucketTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith("--billing", "--nodes=2", "--validators=1", "--no-elections");
    }

    @Nested
    class Life extends BucketLife {
        Life() {
            super(zone());
        }

        @Test
        @Order(9)
        void billHasTheServerItsVolumeAndItsDownloads() {
            await().atMost(Duration.ofMinutes(4))
                    .pollInterval(Duration.ofSeconds(10))
                    .untilAsserted(() -> assertThat(ok("bill", "--from=2020-01-01", "-o", "csv"))
                            .containsPattern(SERVER + "\",\"node-\\d\",cpu")
                            .containsPattern(SERVER + "\",\"node-\\d\",memory")
                            .containsPattern(SERVER + "\",\"node-\\d\",storage")
                            .containsPattern(SERVER + "\",\"node-\\d\",egress"));
        }
    }
}
