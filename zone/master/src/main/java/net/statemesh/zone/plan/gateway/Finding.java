// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** A Gateway API condition without its generation and transition time. */
record Finding(String type, boolean holds, String reason, String message) {
    static final String ACCEPTED = "Accepted";
    static final String PROGRAMMED = "Programmed";
    static final String PARTIALLY_INVALID = "PartiallyInvalid";
    static final String RESOLVED = "ResolvedRefs";

    private static final int MAX_MESSAGE_CHARS = 4096;

    static Finding holding(String type, String message) {
        return new Finding(type, true, type, message);
    }

    static Finding refused(String reason, String message) {
        return new Finding(ACCEPTED, false, reason, message);
    }

    /** Builds conditions, and keeps the transition times in {@code before} where the status is unchanged. */
    static ArrayNode conditions(List<Finding> findings, JsonNode object, JsonNode before, Instant now) {
        ArrayNode conditions = JsonNodeFactory.instance.arrayNode();
        for (Finding finding : findings) {
            String status = finding.holds ? "True" : "False";
            String since = before.valueStream()
                    .filter(old -> old.path("type").asText().equals(finding.type)
                            && old.path("status").asText().equals(status))
                    .map(old -> old.path("lastTransitionTime").asText())
                    .findFirst()
                    .orElseGet(() -> now.truncatedTo(ChronoUnit.SECONDS).toString());
            conditions
                    .addObject()
                    .put("type", finding.type)
                    .put("status", status)
                    .put("reason", finding.reason)
                    .put("message", finding.message.substring(0, Math.min(finding.message.length(), MAX_MESSAGE_CHARS)))
                    .put("observedGeneration", object.at("/metadata/generation").asInt())
                    .put("lastTransitionTime", since);
        }
        return conditions;
    }
}
