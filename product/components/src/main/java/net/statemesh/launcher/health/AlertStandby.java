// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.health;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.cli.health.Check;

/** Leaves the alerts about the whole zone to the first control machine, by name, that reports that it can deliver them. Pure. */
public final class AlertStandby {
    static final String CHECK = "alerts";

    /** Each machine observes these for itself, and can be the only one that sees a failure. */
    private static final Set<String> SHARED = Set.of("chain", "billing", "settlement");

    private AlertStandby() {}

    static Check delivery(List<JsonNode> alerts, String remedy) {
        List<String> names = alerts.stream()
                .map(alert -> alert.at("/labels/alertname").asText())
                .toList();
        return names.contains("Watchdog")
                        && !names.contains("AlertDeliveryFailing")
                        && !names.contains("HealthChecksStopped")
                ? Check.passing(CHECK, "", "No delivery has failed recently.")
                : Check.warning(CHECK, "", "Alerts of this machine may not arrive.", remedy);
    }

    /** Returns the titles of the checks about which another machine alerts. {@code all} has the current reports of the others. */
    public static Set<String> leftToOthers(String machine, List<Check> all) {
        List<String> senders = all.stream()
                .filter(check -> check.name().equals(CHECK)
                        && check.passes()
                        && check.machine().compareTo(machine) < 0)
                .map(Check::machine)
                .filter(sender -> all.stream()
                        .noneMatch(check ->
                                check.machine().equals(sender) && check.name().equals("component") && check.fails()))
                .toList();
        return all.stream()
                .filter(check -> senders.stream().anyMatch(sender -> sees(sender, check, all)))
                .map(Check::title)
                .collect(Collectors.toSet());
    }

    private static boolean sees(String sender, Check check, List<Check> all) {
        if (check.machine().isEmpty()) {
            return !check.name().equals("api");
        }
        return SHARED.contains(check.name())
                && all.stream()
                        .anyMatch(other ->
                                other.title().equals(check.on(sender).title()) && other.verdict() == check.verdict());
    }
}
