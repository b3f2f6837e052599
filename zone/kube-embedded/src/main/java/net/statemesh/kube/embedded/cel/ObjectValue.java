// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.types.CelType;
import dev.cel.common.values.StructValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object with declared properties as a CEL value. Fields are converted when they are first read, and null counts
 * as absent.
 */
@SuppressWarnings("Immutable") // one evaluation on one thread uses it, and its JSON does not change meanwhile
final class ObjectValue extends StructValue<String, ObjectValue> {
    private final Shape shape;
    private final JsonNode json;
    private final Map<String, Object> converted = new HashMap<>();

    ObjectValue(Shape shape, JsonNode json) {
        this.shape = shape;
        this.json = json;
    }

    @Override
    public Object select(String identifier) {
        return find(identifier).orElseThrow(() -> new IllegalArgumentException("no such key: " + identifier));
    }

    @Override
    public Optional<Object> find(String identifier) {
        return Optional.ofNullable(shape.identifiers().get(identifier)).flatMap(this::property);
    }

    @Override
    public ObjectValue value() {
        return this;
    }

    @Override
    public boolean isZeroValue() {
        return json.isEmpty();
    }

    @Override
    public CelType celType() {
        return shape.type();
    }

    /** Declared properties are compared as CEL values, and preserved unknown ones as JSON. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ObjectValue that
                && Stream.concat(json.propertyStream(), that.json.propertyStream())
                        .map(Map.Entry::getKey)
                        .allMatch(name -> shape.properties().containsKey(name)
                                ? Equality.equal(property(name), that.property(name))
                                : json.path(name).equals(that.json.path(name)));
    }

    /** Hashes only the string properties, which equal objects always share. */
    @Override
    public int hashCode() {
        return shape.properties().keySet().stream()
                .filter(name -> json.path(name).isTextual())
                .mapToInt(name -> property(name).hashCode())
                .sum();
    }

    @Override
    public String toString() {
        return "object";
    }

    private Optional<Object> property(String name) {
        Shape property = shape.properties().get(name);
        return property == null || !json.hasNonNull(name)
                ? Optional.empty()
                : Optional.of(converted.computeIfAbsent(name, _ -> property.value(json.get(name))));
    }
}
