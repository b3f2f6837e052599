// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.health.Check;
import net.statemesh.cli.health.ZoneChecks;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.backup.BackupSchedule;
import net.statemesh.launcher.backup.ControlBackup;
import net.statemesh.launcher.backup.ZoneBackupErrors;
import net.statemesh.launcher.control.BackupStatus;
import net.statemesh.launcher.control.ControlLock;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.machine.Json;

/** The forms of {@code zone backup} that use the zone's schedule. */
record ScheduledBackups(Session session, OutputOption output, ControlMachine machine, BackupSchedule schedule) {
    void set(String cron, BackupSchedule.Settings settings) throws IOException {
        BackupSchedule.Plan plan =
                new BackupSchedule.Plan(cron, settings).checked(schedule.clock().instant());
        if (schedule.settings()
                .filter(earlier ->
                        !earlier.access().passphrase().equals(settings.access().passphrase()))
                .isPresent()) {
            session.console()
                    .progress(
                            "warning: the passphrase differs from the previous one, which the existing backups still need.");
        }
        schedule.set(plan);
        show();
        session.console()
                .progress(
                        "The first backup starts within a minute. Keep the URL, the access key and the passphrase outside the zone.");
    }

    void remove() {
        schedule.remove();
        session.console()
                .result(
                        output.format().isDocument()
                                ? Documents.render(output.format(), Map.of())
                                : "Scheduled backups are off. Existing backups stay in the bucket.");
    }

    void show() throws IOException {
        BackupStatus status = schedule.status();
        Instant now = schedule.clock().instant();
        Map<String, Object> document = new TreeMap<>(status.data());
        List<String> lines = new ArrayList<>(
                List.of("Schedule:     " + status.text("schedule") + " (UTC)", "Folder:       " + status.text("url")));
        schedule.settings().ifPresent(settings -> {
            document.putAll(Map.of("keep", settings.keep(), "images", settings.images()));
            lines.add("Kept:         " + settings.keep() + (settings.images() ? ", with images" : ", without images"));
        });
        lines.add("Last backup:  " + status.data().getOrDefault("lastBackup", "none"));
        lines.add("Next backup:  "
                + (status.isRunning(now) ? "running on " + status.text("machine") : status.text("nextDue")));
        Optional.ofNullable(status.data().get("warning"))
                .map("Warning:      "::concat)
                .ifPresent(lines::add);
        session.console()
                .result(
                        output.format().isDocument()
                                ? Documents.render(output.format(), document)
                                : String.join("\n", lines));
        Check check = ZoneChecks.backup(Json.tree(status.data()), now);
        if (check.fails()) {
            throw new StateMeshException(
                    ZoneBackupErrors.SCHEDULE,
                    check.cause(),
                    "correct the cause, and run: statemesh zone backup --now");
        }
    }

    Optional<ControlBackup.Uploaded> run(boolean onlyIfDue) throws IOException {
        try (Closeable _ = ControlLock.take(machine.folder())) {
            Optional<ControlBackup.Uploaded> backup = schedule.run(ControlOptions.plane(session), machine, onlyIfDue);
            if (backup.isEmpty() && !onlyIfDue) {
                throw new StateMeshException(
                        LauncherErrors.ZONE_BUSY,
                        schedule.status().text("machine") + " is taking a backup.",
                        "statemesh zone backup --status");
            }
            return backup;
        }
    }
}
