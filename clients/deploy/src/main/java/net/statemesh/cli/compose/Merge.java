// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Merges a later file into an earlier one, or a service into the one that it extends (Compose Specification, "Merge and
 * override").
 */
final class Merge {
    private static final Set<String> COMMANDS = Set.of("command", "entrypoint", "test");
    private static final Set<String> VARIABLES = Set.of("environment", "args");

    private Merge() {}

    /**
     * Merges two values in {@link LongSyntax}. Merge tags are kept for further merges until {@link #settled} is called.
     */
    static Value of(Value base, Value over) {
        return merged(base, over, "", false);
    }

    private static Value merged(Value base, Value over, String key, boolean inVariables) {
        boolean whole = over.kind() != Value.Kind.MAP
                && (inVariables || (COMMANDS.contains(key) && base.kind() == Value.Kind.LIST));
        if (whole || over.merging() != Value.Merging.MERGE || !base.isGiven()) {
            return over;
        }
        if (base.kind() != over.kind() || over.isScalar()) {
            return over.or(base);
        }
        if (over.kind() == Value.Kind.LIST) {
            return base.withItems(
                    Stream.concat(base.items().stream(), over.items().stream()).toList());
        }
        Map<String, Value> fields = new LinkedHashMap<>(base.fields());
        over.fields()
                .forEach((name, value) ->
                        fields.put(name, merged(base.get(name), value, name, VARIABLES.contains(key))));
        return base.withFields(fields);
    }

    /** Removes reset fields and duplicate list items. The last duplicate takes the position of the first. */
    static Value settled(Value value) {
        return settled(value, "");
    }

    private static Value settled(Value value, String key) {
        if (value.kind() == Value.Kind.MAP) {
            Map<String, Value> fields = new LinkedHashMap<>(value.fields());
            fields.values().removeIf(field -> field.merging() == Value.Merging.RESET);
            fields.replaceAll((name, field) -> settled(field, name));
            return value.withFields(fields);
        }
        if (value.kind() != Value.Kind.LIST || COMMANDS.contains(key)) {
            return value;
        }
        Map<Object, Value> items = new LinkedHashMap<>();
        value.items().stream().filter(Value::isGiven).forEach(item -> items.put(identity(item, key), item));
        return value.withItems(List.copyOf(items.values()));
    }

    private static Object identity(Value item, String list) {
        return switch (list) {
            case "volumes" -> item.get("target").text();
            case "secrets" -> ServiceMounts.target(item, ServiceMounts.SECRETS);
            case "configs" -> ServiceMounts.target(item, "/");
            case "ports" ->
                List.of(
                        item.get("host_ip").textOr("0.0.0.0"),
                        item.get("published").text(),
                        item.get("target").text(),
                        item.get("protocol").text());
            default -> item.isScalar() ? item.text() : item;
        };
    }
}
