// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.application.ApplicationSpecBuilder;
import net.statemesh.api.application.Schedule;
import net.statemesh.api.application.Task;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.deploy.SpecChange;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Mixin for an application's release command and schedules. The image's {@code sh} runs the commands. The deploy
 * library validates the cron fields.
 */
final class TaskFlags {
    private static final Pattern SCHEDULE =
            Pattern.compile("\\s*([^:\\s]+):\\s*(@every\\s+\\S+|@\\w+|(?:\\S+\\s+){4}\\S+)\\s+(\\S.*)", Pattern.DOTALL);

    @Option(
            names = "--release-command",
            paramLabel = "LINE",
            description = "Command to run before each release starts, such as a migration. '' removes it.")
    @Nullable
    String releaseCommand;

    @Option(
            names = "--schedule",
            paramLabel = "'NAME: CRON LINE'",
            description = "Run a command on a cron schedule: 'report: 30 3 * * 1-5 ./report --all'. Repeatable.")
    List<String> schedules = new ArrayList<>();

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "Time zone for --schedule, such as Europe/Berlin (default: UTC).")
    @Nullable
    String timeZone;

    @Option(names = "--unschedule", paramLabel = "NAME", description = "Remove a schedule. Repeatable.")
    List<String> unscheduled = new ArrayList<>();

    boolean isEmpty() {
        return releaseCommand == null && schedules.isEmpty() && timeZone == null && unscheduled.isEmpty();
    }

    void change(List<Schedule> before, ApplicationSpecBuilder spec) {
        if (timeZone != null && schedules.isEmpty()) {
            throw usage("--time-zone is '" + timeZone + "', but no --schedule is given with it.");
        }
        Map<String, Schedule> byName = new LinkedHashMap<>();
        before.forEach(schedule -> byName.put(schedule.name(), schedule));
        unscheduled.forEach(byName::remove);
        for (String text : schedules) {
            Matcher parts = SCHEDULE.matcher(text);
            if (!parts.matches()) {
                throw usage(
                        "--schedule is '" + text
                                + "': the accepted value is a name with a colon, five fields of cron or a word like @daily, and a command.");
            }
            byName.compute(
                    parts.group(1),
                    (name, earlier) -> new Schedule(
                            name,
                            parts.group(2),
                            timeZone != null
                                    ? timeZone
                                    : earlier == null ? Schedule.DEFAULT_TIME_ZONE : earlier.timeZone(),
                            task(
                                    parts.group(3),
                                    earlier == null
                                            ? Task.DEFAULT_TIMEOUT_SECONDS
                                            : earlier.run().timeoutSeconds())));
        }
        spec.schedules(List.copyOf(byName.values()));
    }

    private static Task task(String line, int timeoutSeconds) {
        return new Task(List.of("sh", "-c", SpecChange.asTyped(line)), timeoutSeconds);
    }

    private static StateMeshException usage(String sentence) {
        return new StateMeshException(
                CliErrors.USAGE,
                sentence,
                "--schedule 'report: 30 3 * * 1-5 ./report --all' --time-zone Europe/Berlin");
    }
}
