// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.traffic;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * What one router has counted since its last report, for applications that scale by requests or sleep. Each router keeps one key of the ConfigMap
 * {@value SystemNames#TRAFFIC_CONFIG_MAP}.
 *
 * @param number counts up, so that each report is a change: that is how the master sees that the router lives, whatever their clocks say
 * @param requestsPerSecond by {@code project/application}. One that is not named had no request; one with 0 had only requests that began earlier
 * @param partial whether applications with requests were left out for want of room
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record TrafficReport(long number, Map<String, Double> requestsPerSecond, boolean partial) {
    /** Between two reports, unless a quiet application gets a request. */
    public static final Duration PERIOD = Duration.ofSeconds(5);
    /** In one report. */
    public static final int MAX_APPLICATIONS = 2000;

    private static final ObjectMapper JSON = new ObjectMapper();

    public TrafficReport {
        requestsPerSecond = Map.copyOf(requestsPerSecond);
    }

    /** Empty for a text that is no report. */
    public static Optional<TrafficReport> parse(String text) {
        try {
            return Optional.ofNullable(JSON.readValue(text, TrafficReport.class));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    public String text() {
        return JSON.valueToTree(this).toString();
    }
}
