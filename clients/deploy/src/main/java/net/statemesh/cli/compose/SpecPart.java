// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.cli.application.Statuses;
import net.statemesh.machine.Json;
import net.statemesh.machine.Sha256;

/**
 * The smallest piece of a spec that a compose file or a command sets: a field of the spec or of its first container, or
 * one item of a list whose items are independent.
 *
 * @param holder the JSON pointer of the object that has the field
 */
record SpecPart(String holder, String field, JsonNode value) {
    private static final String CONTAINER = "/containers/0";
    private static final Set<String> MOUNTS = Set.of("volumes", "shared", "files", "secrets", "scratch");
    private static final Set<String> OTHER_LISTS =
            Set.of("containers", "env", "ports", "entrypoints", "imagePullSecrets");
    private static final int DIGEST_BYTES = 6;
    private static final JsonMapper CANONICAL = Json.standard()
            .rebuild()
            .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
            .build();

    static List<SpecPart> of(ApplicationSpec spec) {
        JsonNode tree = Statuses.tree(spec);
        List<SpecPart> parts = new ArrayList<>();
        for (String holder : List.of(CONTAINER, "")) {
            tree.at(holder)
                    .forEachEntry((field, value) -> (isList(field) ? value.valueStream() : Stream.of(value))
                            .skip(field.equals("containers") ? 1 : 0)
                            .forEach(item -> parts.add(new SpecPart(holder, field, item))));
        }
        return parts;
    }

    static ApplicationSpec join(List<SpecPart> parts) {
        ObjectNode spec = Json.object();
        spec.putArray("containers").addObject();
        for (SpecPart part : parts) {
            ObjectNode holder = (ObjectNode) spec.at(part.holder);
            if (isList(part.field)) {
                holder.withArrayProperty(part.field).add(part.value);
            } else {
                holder.set(part.field, part.value);
            }
        }
        return Statuses.bind(spec, ApplicationSpec.class);
    }

    private static boolean isList(String field) {
        return MOUNTS.contains(field) || OTHER_LISTS.contains(field);
    }

    /** Whether a spec can have only one of the two. */
    boolean competesWith(SpecPart other) {
        if (MOUNTS.contains(field) && MOUNTS.contains(other.field) && shares("path", other)) {
            return true;
        }
        return holder.equals(other.holder)
                && field.equals(other.field)
                && switch (field) {
                    case "containers", "env", "volumes", "shared" -> shares("name", other);
                    case "ports" -> shares("port", other) && shares("protocol", other);
                    case "entrypoints" -> as(Entrypoint.class).collidesWith(other.as(Entrypoint.class));
                    default -> !isList(field) || value.equals(other.value);
                };
    }

    private boolean shares(String property, SpecPart other) {
        return value.path(property).equals(other.value.path(property));
    }

    <T> T as(Class<T> type) {
        return Statuses.bind(value, type);
    }

    SpecPart with(Object other) {
        return new SpecPart(holder, field, Json.tree(other));
    }

    /** An entrypoint stays the same when it gets rules, so that a file can withdraw its address. */
    String digest() {
        SpecPart plain = field.equals("entrypoints") ? with(as(Entrypoint.class).withRules(null)) : this;
        byte[] text = Json.bytes(CANONICAL, List.of(field, plain.value));
        return HexFormat.of().formatHex(Sha256.of(text), 0, DIGEST_BYTES);
    }

    /** Names the part as a plan does, without its value. */
    String label() {
        return Stream.of("name", "port", "path")
                .filter(key -> isList(field) && value.has(key))
                .findFirst()
                .map(key -> field + "[" + value.path(key).asText() + "]")
                .orElse(field);
    }
}
