// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.resource.ResourceType;

/** Renders objects as a {@code meta.k8s.io/v1 Table}. */
public final class Table {
    /** How much of each object a row carries: {@code None}, {@code Metadata} or {@code Object}. */
    private final String include;

    private final List<Column> columns;

    public Table(ResourceType type, String include) {
        JsonNode custom = type.custom();
        this.columns = custom == null ? BuiltinColumns.of(type.id()) : CustomColumns.of(custom);
        this.include = include;
    }

    public ObjectNode of(ObjectNode object, ObjectNode metadata, Instant now) {
        ObjectNode table = head(metadata);
        table.putArray("rows").add(row(object, now));
        return table;
    }

    /** Returns a table without rows. */
    public ObjectNode head(ObjectNode metadata) {
        ObjectNode table = Json.object().put("kind", "Table").put("apiVersion", "meta.k8s.io/v1");
        table.set("metadata", metadata);
        ArrayNode definitions = table.putArray("columnDefinitions");
        for (Column column : columns) {
            definitions
                    .addObject()
                    .put("name", column.name())
                    .put("type", column.type())
                    .put("format", column.format())
                    .put("description", column.description())
                    .put("priority", column.priority());
        }
        return table;
    }

    /** Returns an object's {@code PartialObjectMetadata}. */
    public static ObjectNode metadata(ObjectNode object) {
        ObjectNode partial = Json.object().put("kind", "PartialObjectMetadata").put("apiVersion", "meta.k8s.io/v1");
        partial.set("metadata", object.path("metadata"));
        return partial;
    }

    public ObjectNode row(ObjectNode object, Instant now) {
        return row(object, object, now);
    }

    /** Computes the cells from {@code object}, but embeds {@code shown} if the client asked for whole objects. */
    public ObjectNode row(ObjectNode object, ObjectNode shown, Instant now) {
        ObjectNode row = Json.object();
        ArrayNode cells = row.putArray("cells");
        for (Column column : columns) {
            cells.addPOJO(column.value().apply(object, now));
        }
        switch (include.toLowerCase(Locale.ROOT)) {
            case "none" -> {}
            case "object" -> row.set("object", shown);
            default -> row.set("object", metadata(object));
        }
        return row;
    }
}
