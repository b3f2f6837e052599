// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/** Converts to and from {@code events.k8s.io/v1}, which renames the fields of core Events. */
final class EventConversion implements Conversion {
    private static final Map<String, String> STORED_NAMES = Map.of(
            "note", "message",
            "regarding", "involvedObject",
            "reportingController", "reportingComponent",
            "deprecatedSource", "source",
            "deprecatedFirstTimestamp", "firstTimestamp",
            "deprecatedLastTimestamp", "lastTimestamp",
            "deprecatedCount", "count");

    @Override
    public void show(ObjectNode event) {
        STORED_NAMES.forEach((shown, stored) -> rename(event, stored, shown));
    }

    @Override
    public void store(ObjectNode event, JsonNode before) {
        STORED_NAMES.forEach((shown, stored) -> rename(event, shown, stored));
    }

    @Override
    public String storedField(String field) {
        String first = field.split("\\.", 2)[0];
        return STORED_NAMES.getOrDefault(first, first) + field.substring(first.length());
    }

    private static void rename(ObjectNode object, String from, String to) {
        JsonNode value = object.remove(from);
        if (value != null) {
            object.set(to, value);
        }
    }
}
