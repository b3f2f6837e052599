// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.cel.common.types.CelType;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.kube.embedded.status.Cause;
import org.jspecify.annotations.Nullable;

/** The compiled rules of one version of a CustomResourceDefinition. Immutable, and safe for use by several threads. */
public final class ValidationRules {
    /** The schema keyword that holds rules. */
    public static final String KEYWORD = "x-kubernetes-validations";

    private static final int MAX_CAUSES = 50;

    private final Shape shape;
    private final List<Rule> rules = new ArrayList<>();
    /** The properties that have a rule at any depth. */
    private final Map<String, ValidationRules> properties = new LinkedHashMap<>();

    private final @Nullable ValidationRules element;

    private ValidationRules(
            Shape shape, String at, boolean hasOldValue, Map<String, CelType> structs, List<Cause> causes) {
        this.shape = shape;
        JsonNode sources = shape.schema().path(KEYWORD);
        RuleCompiler compiler = new RuleCompiler(shape, structs, hasOldValue, causes);
        for (int i = 0; sources.isArray() && i < sources.size(); i++) {
            compiler.compile(sources.get(i), at + "." + KEYWORD + "[" + i + "]").ifPresent(rules::add);
        }
        shape.properties().forEach((name, property) -> {
            ValidationRules below =
                    new ValidationRules(property, at + ".properties[" + name + "]", hasOldValue, structs, causes);
            if (!below.isEmpty()) {
                properties.put(name, below);
            }
        });
        Shape items = shape.element();
        boolean isList = shape.jsonType().equals("array");
        ValidationRules below = items == null
                ? null
                : new ValidationRules(
                        items,
                        at + (isList ? ".items" : ".additionalProperties"),
                        hasOldValue && (!isList || !shape.listKeys().isEmpty()),
                        structs,
                        causes);
        element = below == null || below.isEmpty() ? null : below;
    }

    /**
     * Compiles all rules of an {@code openAPIV3Schema}.
     *
     * @param at the path of the schema in its definition
     * @param causes receives what is wrong with the rules; the result must not be used if anything is
     */
    public static ValidationRules compile(JsonNode schema, String at, List<Cause> causes) {
        Map<String, CelType> structs = new HashMap<>();
        // no identifier of a rule can have this name, so none is mistaken for a type
        return new ValidationRules(new Shape(schema, "@object", true, structs), at, true, structs, causes);
    }

    /**
     * Evaluates the rules for an object that fits its schema.
     *
     * @param before the previous version of the object; null when it is created
     */
    public List<Cause> validate(JsonNode object, @Nullable JsonNode before) {
        Run run = new Run(new ArrayList<>(), new CostMeter());
        visit(object, before == null ? MissingNode.getInstance() : before, false, "", run);
        return run.causes();
    }

    private record Run(List<Cause> causes, CostMeter meter) {
        boolean isOver() {
            return meter.isExceeded() || causes.size() >= MAX_CAUSES;
        }
    }

    private boolean isEmpty() {
        return rules.isEmpty() && properties.isEmpty() && element == null;
    }

    private void visit(JsonNode value, JsonNode old, boolean isParentUnchanged, String path, Run run) {
        if (isAbsent(value) || run.isOver()) {
            return;
        }
        boolean isUnchanged = isParentUnchanged || value.equals(old);
        evaluate(value, old, isUnchanged, path, run);
        properties.forEach(
                (name, below) -> below.visit(value.path(name), old.path(name), isUnchanged, path + "." + name, run));
        if (element == null) {
            return;
        }
        for (var entry : value.properties()) {
            element.visit(
                    entry.getValue(), old.path(entry.getKey()), isUnchanged, path + "[" + entry.getKey() + "]", run);
        }
        Map<List<JsonNode>, JsonNode> oldItems = new HashMap<>();
        if (!shape.listKeys().isEmpty()) {
            old.forEach(item -> oldItems.put(key(item), item));
        }
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            JsonNode item = value.get(i);
            element.visit(
                    item,
                    oldItems.getOrDefault(key(item), MissingNode.getInstance()),
                    isUnchanged,
                    path + "[" + i + "]",
                    run);
        }
    }

    /**
     * An unchanged value only has to pass transition rules ("ratcheting"): a rule that was added later does not block
     * other updates.
     */
    private void evaluate(JsonNode value, JsonNode old, boolean isUnchanged, String path, Run run) {
        List<Rule> due = rules.stream()
                .filter(rule -> rule.isTransition() || !isUnchanged)
                .toList();
        if (due.isEmpty()) {
            return;
        }
        try {
            Object self = shape.value(value);
            Object oldSelf = isAbsent(old) || due.stream().noneMatch(Rule::isTransition) ? null : shape.value(old);
            for (int i = 0; i < due.size() && !run.isOver(); i++) {
                due.get(i)
                        .check(self, oldSelf, path, shape.jsonType(), run.meter())
                        .ifPresent(run.causes()::add);
            }
        } catch (IllegalArgumentException | DateTimeException e) {
            run.causes().add(Cause.invalidText(Rule.field(path), shape.jsonType(), String.valueOf(e.getMessage())));
        }
    }

    private List<JsonNode> key(JsonNode item) {
        return shape.listKeys().stream().map(item::path).toList();
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isMissingNode() || value.isNull();
    }
}
