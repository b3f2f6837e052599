// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin of {@code up} and {@code zone create}. */
final class AlertDelayOption {
    static final String NAME = "--alert-delay";

    @Option(
            names = NAME,
            paramLabel = "TIME",
            converter = WholeSeconds.class,
            description =
                    "How long a check must fail before a control machine raises an alert, from 10s to 10m (default: the zone's current setting; 30s for a new zone).")
    private @Nullable Duration delay;

    Optional<Duration> given() {
        if (delay != null && !ZoneSettings.isAlertDelay(delay.toSeconds())) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    NAME + " '" + delay.toSeconds() + "s' is not accepted.",
                    List.of("accepted: 10s to 10m"),
                    List.of("choose another delay, or leave out " + NAME));
        }
        return Optional.ofNullable(delay);
    }
}
