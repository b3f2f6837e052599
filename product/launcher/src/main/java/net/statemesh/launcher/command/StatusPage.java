// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.status.HealthPage;
import net.statemesh.launcher.status.VolumeSummary;
import net.statemesh.launcher.status.ZoneStatus;
import net.statemesh.launcher.status.ZoneStatus.ComponentStatus;

/** {@code status} for people. */
final class StatusPage {
    private static final String ROW = " %-8s %8s %6s %8s %9s %9s";
    private static final int MIN_NAME_WIDTH = 20;
    private static final long SECONDS_PER_MINUTE = 60;
    private static final long SECONDS_PER_HOUR = 3_600;
    private static final long SECONDS_PER_DAY = 86_400;

    private final Console console;
    private final Instant now;

    StatusPage(Console console, Instant now) {
        this.console = console;
        this.now = now;
    }

    void print(ZoneStatus status) {
        console.result("zone " + status.zone() + " · " + (status.ready() ? "ready" : "not ready") + " · API "
                + status.api() + " · https :" + status.httpsPort() + " · http :" + status.httpPort());
        console.result("");
        int width = status.components().stream()
                .mapToInt(component -> component.name().length())
                .reduce(MIN_NAME_WIDTH, Math::max);
        String format = "%-" + width + "s" + ROW;
        console.result(format.formatted("COMPONENT", "STATE", "PID", "AGE", "RESTARTS", "MEMORY", "CPU")
                .stripTrailing());
        status.components().forEach(component -> console.result(row(format, component)));
        console.result("");
        console.result("nodes ready: " + readyNodes(status.nodes()) + " · memory of all processes: "
                + mebibytes(status.memoryBytes()) + certificates(status));
        for (VolumeSummary volume : status.volumes()) {
            console.result("volume " + volume.line() + (volume.trouble().isEmpty() ? "" : "\n  ! " + volume.trouble()));
        }
        status.isolationWarnings().forEach(warning -> console.result("  ! " + warning));
        status.otherProblems().forEach(problem -> console.result("  ! " + problem));
        if (!status.checks().isEmpty()) {
            new HealthPage(console).print(status.checks());
        }
    }

    /** The list is empty if the control plane is down or has no nodes. The problems say which. */
    static String readyNodes(List<ZoneStatus.NodeStatus> nodes) {
        return nodes.isEmpty()
                ? "unknown"
                : nodes.stream().filter(ZoneStatus.NodeStatus::ready).count() + " of " + nodes.size();
    }

    private String row(String format, ComponentStatus component) {
        return format.formatted(
                        component.name(),
                        component.state(),
                        component.pid() == 0 ? "-" : component.pid(),
                        component.since().isEmpty() || component.pid() == 0
                                ? "-"
                                : age(Duration.between(Instant.parse(component.since()), now)),
                        component.restarts(),
                        mebibytes(component.memoryBytes()),
                        "%.1f s".formatted(component.cpuMillis() / 1000.0))
                .stripTrailing();
    }

    private String certificates(ZoneStatus status) {
        return status.certificatesExpire().isEmpty()
                ? ""
                : " · certificates valid for " + age(Duration.between(now, Instant.parse(status.certificatesExpire())));
    }

    private static String mebibytes(long bytes) {
        return bytes == 0 ? "-" : String.format(Locale.ROOT, "%d Mi", bytes >> 20);
    }

    /** As kubectl writes ages: 12s, 4m, 3h, 9d. */
    static String age(Duration duration) {
        long seconds = Math.max(0, duration.toSeconds());
        if (seconds < 2 * SECONDS_PER_MINUTE) {
            return seconds + "s";
        }
        if (seconds < 2 * SECONDS_PER_HOUR) {
            return seconds / SECONDS_PER_MINUTE + "m";
        }
        return seconds < 2 * SECONDS_PER_DAY ? seconds / SECONDS_PER_HOUR + "h" : seconds / SECONDS_PER_DAY + "d";
    }
}
