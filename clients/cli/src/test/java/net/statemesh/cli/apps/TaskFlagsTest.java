// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Schedule;
import net.statemesh.api.application.Task;
import net.statemesh.api.validation.ApplicationValidation;
import net.statemesh.api.validation.HostOwners;
import net.statemesh.api.validation.Violation;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class TaskFlagsTest {
    private static ApplicationSpec deployed(Optional<ApplicationSpec> before, String... words) {
        return FlagSpecs.apply("shop", before, "shop:1", CommandLine.populateCommand(new DeployFlags(), words));
    }

    private static List<String> mistakes(String schedule, String zone) {
        ApplicationSpec spec = deployed(Optional.empty(), "--schedule", schedule, "--time-zone", zone);
        return ApplicationValidation.check(
                        "shop", spec, new ZoneSettings("z", "example.net", 443, 80, ""), HostOwners.UNKNOWN)
                .stream()
                .map(Violation::sentence)
                .toList();
    }

    @Test
    void linesReachTheShellAsTheyWereTyped() {
        ApplicationSpec spec = deployed(
                Optional.empty(),
                "--release-command",
                "a && b $(date)",
                "--schedule",
                "report: 30 3 * * 1-5 ./report 'a: b'");
        assertThat(spec.releaseCommand()).isEqualTo(Task.of("sh", "-c", "a && b $$(date)"));
        assertThat(spec.schedules())
                .containsExactly(new Schedule("report", "30 3 * * 1-5", "UTC", Task.of("sh", "-c", "./report 'a: b'")));
    }

    @Test
    void whatIsNotNamedStays() {
        ApplicationSpec first = deployed(
                Optional.empty(),
                "--release-command",
                "a",
                "--schedule",
                "x: @daily a",
                "--schedule",
                "y: @every 2h b",
                "--time-zone",
                "Asia/Tokyo");
        assertThat(deployed(Optional.of(first))).isEqualTo(first);
        ApplicationSpec second = deployed(
                Optional.of(first), "--release-command", "", "--unschedule", "x", "--schedule", "y: @hourly c");
        assertThat(second.releaseCommand()).isNull();
        assertThat(second.schedules())
                .containsExactly(new Schedule("y", "@hourly", "Asia/Tokyo", Task.of("sh", "-c", "c")));
    }

    @Test
    void mistakesAreNamed() {
        assertThatThrownBy(() -> deployed(Optional.empty(), "--schedule", "0 3 * * * report"))
                .hasMessageContaining("a name with a colon");
        assertThat(mistakes("x: 0 25 * * * a", "UTC"))
                .singleElement()
                .asString()
                .contains("its hour is '25'");
        assertThat(mistakes("x: 0 0 30 2 * a", "UTC"))
                .singleElement()
                .asString()
                .contains("a day that exists");
        assertThat(mistakes("x: @every 5s a", "UTC")).singleElement().asString().contains("once a minute at most");
        assertThat(mistakes("x: * * * * * a", "Berlin"))
                .singleElement()
                .asString()
                .contains("timeZone is 'Berlin'");
    }

    @Test
    void theReleaseCommandFollowsTheProcfileUnlessItCameFromElsewhere() {
        DeployFlags none = new DeployFlags();
        ApplicationSpec byProcfile = FlagSpecs.built(Optional.empty(), none, "migrate", false);
        assertThat(byProcfile.releaseCommand().command()).startsWith("sh", "-c", "migrate");
        assertThat(FlagSpecs.built(Optional.of(byProcfile), none, "", false).releaseCommand())
                .isNull();

        ApplicationSpec byFlag = deployed(Optional.empty(), "--release-command", "own");
        assertThat(FlagSpecs.built(Optional.of(byFlag), none, "", false).releaseCommand())
                .isEqualTo(byFlag.releaseCommand());
        DeployFlags given = CommandLine.populateCommand(new DeployFlags(), "--release-command", "own");
        assertThat(FlagSpecs.built(Optional.of(byFlag), given, "migrate", false).releaseCommand())
                .isEqualTo(byFlag.releaseCommand());
    }
}
