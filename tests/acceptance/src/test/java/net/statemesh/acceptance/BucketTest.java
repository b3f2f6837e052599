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
        @Order(8)
        void volumeIsBackedUpToABucket() {
            volumes("backup", "diary-data", "--to", "s3://photos/diary").succeeded();
            volumes("restore", "again", "--backup", "s3://photos/diary").succeeded();
            ok("deploy", "diary", "--volume", "again:/data");
            assertThat(in("busybox cat /data/note")).isEqualTo("a note");
            delete("diary");
        }

        @Test
        @Order(9)
        void bucketsReturnFromABackupOfTheirVolume() {
            zone.createProject("archive");
            ok("buckets", "create", "papers", "--project", "archive");
            BucketClient.of(zone.owner(), "archive", "papers", "default")
                    .aws("s3", "cp", files.resolve("note.txt").toString(), "s3://papers")
                    .succeeded();
            volumes("backup", SERVER, "--to", "s3://photos/archive", "--project", "archive")
                    .succeeded();
            ok("buckets", "delete", "papers", "--force", "--yes", "--project", "archive");
            ok("deleted", "purge", "papers", "--yes", "--project", "archive");
            await().untilAsserted(() -> assertThat(zone.kubectl("get", "pods,pvc", "-n", "archive", "-o", "name")
                            .succeeded())
                    .isEmpty());

            volumes("restore", SERVER, "--backup", "s3://photos/archive", "--project", "archive")
                    .succeeded();
            ok("buckets", "create", "papers", "--project", "archive");
            assertThat(BucketClient.of(zone.owner(), "archive", "papers", "default")
                            .aws("s3", "cp", "s3://papers/note.txt", "-")
                            .succeeded())
                    .isEqualTo("a note");
        }

        @Test
        @Order(10)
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
