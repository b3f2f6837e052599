// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crd;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import net.statemesh.kube.embedded.cel.ValidationRules;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.schema.Schema;
import net.statemesh.kube.embedded.status.Cause;
import org.jspecify.annotations.Nullable;

/**
 * Runs the CEL rules of a custom resource. They are compiled at the first write that needs them and kept as long as the
 * definition.
 */
final class CelValidation {
    /** After these errors a rule could meet values of the wrong type or size. */
    private static final Set<String> BLOCKING = Set.of(
            "FieldValueTypeInvalid",
            "FieldValueRequired",
            "FieldValueNotSupported",
            "FieldValueTooLong",
            "FieldValueTooMany");

    /** A changed definition has a new {@link Schema}, and schemas are compared by identity. */
    private static final Map<Schema, CelValidation> KNOWN = Collections.synchronizedMap(new WeakHashMap<>());

    private final JsonNode schema;
    private final boolean hasRules;
    private final List<Cause> compileErrors = new ArrayList<>();
    private @Nullable ValidationRules rules;

    private CelValidation(JsonNode schema) {
        this.schema = schema;
        this.hasRules = hasRules(schema);
    }

    static CelValidation of(ResourceType type) {
        return KNOWN.computeIfAbsent(
                type.schema(),
                _ -> new CelValidation(Objects.requireNonNull(type.custom()).at("/schema/openAPIV3Schema")));
    }

    static boolean hasRules(JsonNode schema) {
        return schema.findValue(ValidationRules.KEYWORD) != null;
    }

    /**
     * Adds the failed rules to the causes that the schema has produced.
     *
     * @param before supplies the previous version of the object, or null for a new one
     */
    void validate(JsonNode object, Supplier<@Nullable JsonNode> before, List<Cause> causes) {
        if (!hasRules) {
            return;
        }
        if (causes.stream().anyMatch(cause -> BLOCKING.contains(cause.reason()))) {
            causes.add(
                    Cause.invalid(
                            "<nil>",
                            "\"null\"",
                            "some validation rules were not checked because the object was invalid; correct the existing errors to complete validation"));
            return;
        }
        ValidationRules compiled = compiled();
        // a stored rule that does not compile any more refuses the write
        causes.addAll(compileErrors.isEmpty() ? compiled.validate(object, before.get()) : compileErrors);
    }

    private synchronized ValidationRules compiled() {
        if (rules == null) {
            rules = ValidationRules.compile(schema, "openAPIV3Schema", compileErrors);
        }
        return rules;
    }
}
