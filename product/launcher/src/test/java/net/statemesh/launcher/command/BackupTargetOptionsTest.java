// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.Environment;
import net.statemesh.launcher.backup.BackupSchedule.Plan;
import net.statemesh.launcher.backup.BackupSchedule.Settings;
import net.statemesh.launcher.folder.ZoneFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class BackupTargetOptionsTest {
    private static final String URL = "https://s3.example/backups/z";
    private static final String PASSPHRASE = "seven green herons";
    private static final Optional<Plan> PRESENT = Optional.of(
            new Plan("0 2 * * *", new Settings(URL, 30, false, new BackupAccess("r", "key", "secret", "old"))));

    private final Environment environment = new Environment(
            Map.of(PassphraseOption.VARIABLE, PASSPHRASE),
            Path.of("/"),
            InputStream.nullInputStream(),
            System.out,
            System.err,
            false,
            false,
            false);

    @Test
    void rotationChangesOnlyThePassphrase() {
        assertThat(options().uncheckedPlan(environment, PRESENT))
                .contains(new Plan(
                        "0 2 * * *", new Settings(URL, 30, false, new BackupAccess("r", "key", "secret", PASSPHRASE))));
        assertThat(options().uncheckedPlan(environment, Optional.empty())).isEmpty();
    }

    @Test
    void storedAccessKeyIsNotSentToAnotherTarget() {
        assertThatThrownBy(() ->
                        options("--backup-to=https://other.example/backups/z").uncheckedPlan(environment, PRESENT))
                .hasMessageContaining("AWS_ACCESS_KEY_ID is not set");
    }

    @Test
    void newZoneNeedsATargetOrARefusal(@TempDir Path folder) throws IOException {
        assertThatThrownBy(() -> planOfNewZone(folder, "")).hasMessageContaining("needs a backup target");
        assertThatThrownBy(() -> planOfNewZone(folder, "--no-backups --backup-to=" + URL))
                .hasMessageContaining("does not apply");
        assertThat(planOfNewZone(folder, "--no-backups")).isEmpty();
    }

    private Optional<Plan> planOfNewZone(Path folder, String options) throws IOException {
        return CommandLine.populateCommand(
                        new ZoneCreateCommand(null),
                        ("--name=z --domain=example.test --address=192.0.2.1 " + options)
                                .strip()
                                .split(" "))
                .backupPlan(environment, new ZoneFolder(folder));
    }

    private static BackupTargetOptions options(String... arguments) {
        return CommandLine.populateCommand(new BackupTargetOptions(), arguments);
    }
}
