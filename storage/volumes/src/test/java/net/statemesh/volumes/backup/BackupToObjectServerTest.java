// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.objects.ObjectServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups to StateMesh's own S3 server. */
@Tag("slow")
class BackupToObjectServerTest {
    private static final BackupAccess ACCESS =
            new BackupAccess("us-east-1", "writer", "secret-key", "words", "", "", false);

    @Test
    void volumeIsBackedUpPrunedAndRestored(@TempDir Path data) throws IOException, InterruptedException {
        try (ObjectServer server = ObjectServer.startLocal(data, ACCESS.accessKey(), ACCESS.secretKey(), "vault")) {
            String url = server.endpoint() + "/vault/db";
            Backups.Order order = new Backups.Order(
                    "default",
                    "one",
                    new VolumeSpec.Backup(url, 1, ""),
                    () -> "",
                    () -> null,
                    _ -> false,
                    new Backups.Details("one-data", "fast", null, _ -> false));
            try (S3Bucket bucket = new S3Bucket(url, ACCESS, true)) {
                BackupFolder folder = new BackupFolder(bucket, FolderLabel.unlock(bucket, ACCESS.passphrase(), true));
                Instant day = Instant.parse("2026-01-01T00:00:00Z");
                for (String text : List.of("abc d", "axc d")) {
                    day = day.plus(Duration.ofDays(1));
                    assertThat(new BackupRun(folder, order, _ -> {})
                                    .run(new Letters(text), text::charAt, day)
                                    .warning())
                            .isEmpty();
                }
                assertThat(bucket.list(BackupFolder.EXTENTS)).hasSize(4);
            }

            try (Repository repository = Repository.open(new S3Bucket(url, ACCESS, true), ACCESS.passphrase(), false)) {
                assertThat(repository.names()).hasSize(1);
                assertThat(Letters.of(repository.source(repository.names().getFirst(), () -> {})))
                        .isEqualTo("axc d");
            }
        }
    }
}
