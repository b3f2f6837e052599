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
import net.statemesh.api.application.PortPool;
import org.jspecify.annotations.Nullable;

/**
 * The current or last project of each port of one pool, UDP or TCP. Clients keep sending to a released port, so it is
 * quarantined from other projects for a day.
 *
 * @param ports omits the ports that are free for all
 */
public record UdpPortUse(Map<Integer, Use> ports) {
    private static final Duration QUARANTINE = Duration.ofDays(1);

    /** A port's project. {@code restsUntil} is the end of the quarantine, or null while the port is in use. */
    public record Use(String project, @Nullable Instant restsUntil) {}

    /** Parses the ConfigMap's data and skips malformed entries. */
    public static UdpPortUse from(Map<String, String> data) {
        Map<Integer, Use> ports = new TreeMap<>();
        data.forEach((port, text) -> {
            String[] words = text.split(" ", -1);
            try {
                ports.put(Integer.parseInt(port), new Use(words[0], words.length > 1 ? Instant.parse(words[1]) : null));
            } catch (NumberFormatException | DateTimeParseException _) {
                // A manual edit must not block all applications.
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

    public UdpPortUse after(Collection<Application> all, Instant now) {
        return after(PortPool.UDP, all, now);
    }

    /** Returns the state updated for the applications' current ports. */
    public UdpPortUse after(PortPool pool, Collection<Application> all, Instant now) {
        Map<Integer, Use> next = new TreeMap<>();
        ports.forEach((port, use) -> {
            Instant until = Objects.requireNonNullElse(use.restsUntil(), now.plus(QUARANTINE));
            if (until.isAfter(now)) {
                next.put(port, new Use(use.project(), until));
            }
        });
        for (Application application : all) {
            for (int port : pool.held(application.state()).values()) {
                next.put(port, new Use(application.getMetadata().getNamespace(), null));
            }
        }
        return new UdpPortUse(next);
    }

    /** Returns the ports that are quarantined from this project, with their expiry. */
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
