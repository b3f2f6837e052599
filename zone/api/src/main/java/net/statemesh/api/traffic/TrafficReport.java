// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.traffic;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import net.statemesh.machine.Json;

/**
 * One router's request rates for applications that scale by requests or to zero. Each router writes one key of the
 * ConfigMap {@value net.statemesh.api.SystemNames#TRAFFIC_CONFIG_MAP}.
 *
 * @param number increases with each report, so that the master can tell that the router is alive without comparing
 *     clocks
 * @param requestsPerSecond by {@code project/application}; a missing application is idle, and one with 0 is active
 *     but started no request in the last complete period
 * @param partial whether active applications were omitted because of the size limit
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record TrafficReport(long number, Map<String, Double> requestsPerSecond, boolean partial) {
    /** The report interval. A request for an idle application triggers an earlier report. */
    public static final Duration PERIOD = Duration.ofSeconds(5);
    /** The limit on the applications in one report. */
    public static final int MAX_APPLICATIONS = 2000;

    public TrafficReport {
        requestsPerSecond = Map.copyOf(requestsPerSecond);
    }

    /** Returns empty for malformed text. */
    public static Optional<TrafficReport> parse(String text) {
        try {
            return Optional.ofNullable(Json.standard().readValue(text, TrafficReport.class));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    public String text() {
        return Json.tree(this).toString();
    }
}
