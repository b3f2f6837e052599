// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.time.Instant;
import java.util.Optional;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.Environment;
import net.statemesh.launcher.backup.BackupSchedule;
import net.statemesh.launcher.backup.BackupSchedule.Plan;
import net.statemesh.launcher.backup.BackupSchedule.Settings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Mixin of {@code zone create} and {@code zone rotate finish}: where the zone's scheduled backups go. */
final class BackupTargetOptions {
    private static final String DEFAULT_SCHEDULE = "@daily";

    @Option(
            names = "--backup-to",
            paramLabel = "URL",
            description = "Folder in a bucket outside the zone for its scheduled backups. " + ZoneBucketOptions.HELP)
    private @Nullable String url;

    @Mixin
    private final ZoneBucketOptions bucket = new ZoneBucketOptions();

    @Mixin
    private final PassphraseOption passphrase = new PassphraseOption();

    boolean namesTarget() {
        return url != null;
    }

    /**
     * Returns the present plan with a new passphrase and the given target, or a daily one. The bucket has accepted it.
     * The result is empty if there is neither a present plan nor a target.
     */
    Optional<Plan> plan(Environment environment, Optional<Plan> present) {
        return uncheckedPlan(environment, present).map(plan -> plan.checked(Instant.now()));
    }

    Optional<Plan> uncheckedPlan(Environment environment, Optional<Plan> present) {
        Optional<Settings> stored = present.map(Plan::settings);
        return Optional.ofNullable(url)
                .map(given -> ZoneBucketOptions.url(environment, given))
                .or(() -> stored.map(Settings::url))
                .map(target -> {
                    String secret = passphrase.chosen(environment);
                    BackupAccess access = stored.filter(
                                    settings -> settings.url().equals(target))
                            .map(settings -> bucket.changed(environment, target, settings.access(), secret))
                            .orElseGet(() -> bucket.access(environment, target, secret));
                    return new Plan(
                            present.map(Plan::cron).orElse(DEFAULT_SCHEDULE),
                            new Settings(
                                    target,
                                    stored.map(Settings::keep).orElse(BackupSchedule.DEFAULT_KEEP),
                                    stored.map(Settings::images).orElse(true),
                                    access));
                });
    }

    static String describe(Plan plan) {
        return "Backups go to " + plan.settings().url() + " (" + plan.cron()
                + "), and the first starts within a minute. Keep the URL, the access key and the passphrase outside the zone.";
    }
}
