// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import net.statemesh.kube.embedded.object.Meta;

/**
 * Normalizes timestamps to UTC: {@code metav1.Time} has whole seconds, and {@code metav1.MicroTime} exactly six
 * fractional digits. Go clients cannot parse any other MicroTime.
 */
public final class Times {
    private static final String TIME = "apimachinery.pkg.apis.meta.v1.Time";
    private static final String MICRO_TIME = "apimachinery.pkg.apis.meta.v1.MicroTime";
    private static final DateTimeFormatter MICRO = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private Times() {}

    public static String micros(Instant instant) {
        return MICRO.format(instant);
    }

    /** Normalizes all timestamps of built-in types in place. Returns the first invalid one, if any. */
    public static Optional<TypeCheck.Misfit> rewrite(JsonNode value, Schema schema, String path) {
        if (value instanceof ObjectNode object) {
            for (var each : object.properties()) {
                String at = path.isEmpty() ? each.getKey() : path + "." + each.getKey();
                Optional<TypeCheck.Misfit> misfit = field(object, each.getKey(), each.getValue(), schema, at);
                if (misfit.isPresent()) {
                    return misfit;
                }
            }
            return Optional.empty();
        }
        Schema items = schema.items();
        for (int i = 0; items != null && i < value.size(); i++) {
            Optional<TypeCheck.Misfit> misfit = rewrite(value.get(i), items, path + "[" + i + "]");
            if (misfit.isPresent()) {
                return misfit;
            }
        }
        return Optional.empty();
    }

    private static Optional<TypeCheck.Misfit> field(
            ObjectNode object, String name, JsonNode value, Schema schema, String at) {
        Schema property = schema.property(name);
        String type = property == null ? "" : property.source().path("$ref").asText("");
        if (value.isTextual() && (type.equals(TIME) || type.equals(MICRO_TIME))) {
            try {
                Instant instant = OffsetDateTime.parse(value.asText()).toInstant();
                object.put(name, type.equals(TIME) ? Meta.time(instant) : micros(instant));
                return Optional.empty();
            } catch (DateTimeException e) {
                return Optional.of(new TypeCheck.Misfit(at, "string \"" + value.asText() + '"', "time (RFC 3339)"));
            }
        }
        Schema below = value.isContainerNode() ? schema.field(name) : null;
        return below == null ? Optional.empty() : rewrite(value, below, at);
    }
}
