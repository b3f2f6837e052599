// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import net.statemesh.api.application.Application;
import org.jspecify.annotations.Nullable;

/**
 * Which project has each UDP port, or had it last. Clients go on sending to a port that was given up, so no other project gets it for a day.
 *
 * @param ports without those that anybody may have
 */
public record UdpPortUse(Map<Integer, Use> ports) {
    private static final Duration REST = Duration.ofDays(1);

    /** Without {@code restsUntil} while an application has the port. */
    public record Use(String project, @Nullable Instant restsUntil) {}

    /** Of the data of its ConfigMap; entries that cannot be read are passed over. */
    public static UdpPortUse from(Map<String, String> data) {
        Map<Integer, Use> ports = new TreeMap<>();
        data.forEach((port, text) -> {
            String[] words = text.split(" ", -1);
            try {
                ports.put(Integer.parseInt(port), new Use(words[0], words.length > 1 ? Instant.parse(words[1]) : null));
            } catch (NumberFormatException | DateTimeParseException _) {
                // an administrator's edit must not stop all applications
            }
        });
        return new UdpPortUse(ports);
    }

    public Map<String, String> toData() {
        Map<String, String> data = new TreeMap<>();
        ports.forEach((port, use) ->
                data.put(port.toString(), use.project() + (use.restsUntil() == null ? "" : " " + use.restsUntil())));
        return data;
    }

    /** As it is now that there are these applications. */
    public UdpPortUse after(Collection<Application> all, Instant now) {
        Map<Integer, Use> next = new TreeMap<>();
        ports.forEach((port, use) -> {
            Instant until = Objects.requireNonNullElse(use.restsUntil(), now.plus(REST));
            if (until.isAfter(now)) {
                next.put(port, new Use(use.project(), until));
            }
        });
        for (Application application : all) {
            for (int port : UdpPorts.held(application).values()) {
                next.put(port, new Use(application.getMetadata().getNamespace(), null));
            }
        }
        return new UdpPortUse(next);
    }

    /** The ports that rest after other projects than this one, each with the end of its rest. */
    public Map<Integer, Instant> closedTo(String project) {
        Map<Integer, Instant> closed = new TreeMap<>();
        ports.forEach((port, use) -> {
            if (use.restsUntil() != null && !use.project().equals(project)) {
                closed.put(port, use.restsUntil());
            }
        });
        return closed;
    }
}
