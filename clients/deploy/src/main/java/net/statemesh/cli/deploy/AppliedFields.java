// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import net.statemesh.api.Annotations;
import net.statemesh.cli.client.FirstWrite;
import net.statemesh.cli.compose.Stack;

/** Keeps server-side apply from changing more, or less, than a command means to. Pure. */
final class AppliedFields {
    private AppliedFields() {}

    /**
     * Copies the labels and annotations that this CLI applied earlier. Server-side apply removes what a field manager
     * stops sending, and a command that changes only the spec must not do that.
     */
    static void keepMetadata(JsonNode before, ObjectNode manifest) {
        for (String map : List.of("labels", "annotations")) {
            before.at("/metadata/managedFields")
                    .valueStream()
                    .filter(FirstWrite::isApplyOfCli)
                    .flatMap(entry -> entry.at("/fieldsV1/f:metadata/f:" + map).propertyStream())
                    .map(field -> field.getKey().replaceFirst("^f:", ""))
                    .forEach(key -> keep(before, manifest, map, key));
        }
    }

    /** Keeps the deployed commits, and a compose service in its stack, even if a manifest does not mention them. */
    static void keepOrigin(JsonNode before, ObjectNode manifest) {
        keep(before, manifest, "annotations", Annotations.SOURCES);
        keep(before, manifest, "labels", Stack.LABEL);
        keep(before, manifest, "labels", Stack.WORKLOAD_LABEL);
    }

    /** The JSON merge patch (RFC 7386) that turns one object into the other; empty when they are equal. */
    static ObjectNode difference(JsonNode present, JsonNode wanted) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        present.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> !wanted.has(name))
                .forEach(patch::putNull);
        wanted.properties().forEach(field -> {
            JsonNode now = present.path(field.getKey());
            if (!now.equals(field.getValue())) {
                patch.set(
                        field.getKey(),
                        now.isObject() && field.getValue().isObject()
                                ? difference(now, field.getValue())
                                : field.getValue());
            }
        });
        return patch;
    }

    private static void keep(JsonNode before, ObjectNode manifest, String map, String key) {
        JsonNode value = before.path("metadata").path(map).path(key);
        if (value.isTextual()) {
            manifest.withObject("/metadata/" + map).putIfAbsent(key, value);
        }
    }
}
