// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Applies the defaults of a structural schema. */
public final class Defaults {
    /** True to stop at the first default that is missing, false to fill them all in. */
    private final boolean lookOnly;

    private boolean missing;

    private Defaults(boolean lookOnly) {
        this.lookOnly = lookOnly;
    }

    /** Adds defaults to {@code value} in place, parents before children. */
    public static void apply(JsonNode value, Schema schema) {
        new Defaults(false).visit(value, schema);
    }

    /** Whether {@link #apply} would add anything. */
    public static boolean areMissing(JsonNode value, Schema schema) {
        Defaults look = new Defaults(true);
        look.visit(value, schema);
        return look.missing;
    }

    private void visit(JsonNode value, Schema schema) {
        if (missing && lookOnly) {
            return;
        }
        if (value instanceof ObjectNode object) {
            schema.properties().forEach((name, property) -> field(object, name, property));
            Schema additional = schema.additional();
            for (var each : object.properties()) {
                if (additional != null && schema.property(each.getKey()) == null) {
                    visit(each.getValue(), additional);
                }
            }
        } else if (value.isArray()) {
            Schema items = schema.items();
            if (items != null) {
                value.forEach(each -> visit(each, items));
            }
        }
    }

    private void field(ObjectNode object, String name, Schema property) {
        JsonNode have = object.get(name);
        JsonNode fallback =
                property.defaultValue() == null ? property.follow().defaultValue() : property.defaultValue();
        boolean replaceNull =
                have != null && have.isNull() && !property.follow().nullable();
        if (fallback != null && (have == null || replaceNull)) {
            missing = true;
            if (!lookOnly) {
                object.set(name, fallback.deepCopy());
            }
        }
        JsonNode now = object.get(name);
        if (now != null) {
            visit(now, property.follow());
        }
    }
}
