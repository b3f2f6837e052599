// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFileModeTest {
    @Test
    void archiveIsPrivateWhileItIsWritten(@TempDir Path folder) {
        List<String> modes = new ArrayList<>();
        ZoneBackup backup = new ZoneBackup(new Archive("seven green herons", 2), Clock.systemUTC(), _ -> {});
        BackupManifest manifest =
                new BackupManifest(BackupManifest.FORMAT, "z", "2026-01-01T00:00:00Z", "", List.of(), false);

        assertThatThrownBy(() -> backup.publish(folder.resolve("zone.age"), manifest, _ -> {
                    try (Stream<Path> drafts = Files.list(folder)) {
                        for (Path draft : drafts.toList()) {
                            modes.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(draft)));
                        }
                    }
                    throw new IOException("the disk is full");
                }))
                .hasMessageContaining("the disk is full");

        assertThat(modes).containsExactly("rw-------");
    }
}
