// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.CelValidationException;
import dev.cel.common.values.NullValue;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelVariableResolver;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The expressions of one ValidatingAdmissionPolicy. Each is compiled when it is first needed, so that a server that
 * never evaluates one does not load the CEL library. Thread-safe.
 */
public final class PolicyExpressions {
    private static final String PARAMS = "params";
    private static final List<String> INPUTS = List.of("request", "object", "oldObject", "namespaceObject", PARAMS);
    private static final String EXPRESSION = "expression";

    private final JsonNode spec;
    private final Map<String, String> variables;
    private final Map<String, CelRuntime.Program> programs = new ConcurrentHashMap<>();

    public PolicyExpressions(JsonNode spec) {
        this.spec = spec;
        this.variables = spec.path("variables")
                .valueStream()
                .collect(Collectors.toUnmodifiableMap(
                        variable -> "variables." + variable.path("name").asText(),
                        variable -> variable.path(EXPRESSION).asText()));
    }

    /**
     * Returns why the policy denies a request, which it also does if an expression fails.
     *
     * @param inputs all but {@code params}, which match conditions cannot use
     * @param parameters the validations must hold for each of them
     */
    public Optional<String> denial(Map<String, JsonNode> inputs, Supplier<List<JsonNode>> parameters) {
        try {
            Evaluation matching = new Evaluation(inputs);
            if (!spec.path("matchConditions").valueStream().allMatch(matching::holds)) {
                return Optional.empty();
            }
            return parameters.get().stream()
                    .flatMap(parameter -> matching.with(parameter).failures())
                    .findFirst();
        } catch (IllegalStateException e) {
            return Optional.of("an expression resulted in error: " + e.getMessage());
        }
    }

    private CelRuntime.Program compile(String expression) {
        try {
            return Environment.program(Environment.compiler(Stream.concat(INPUTS.stream(), variables.keySet().stream()))
                    .compile(expression)
                    .getAst());
        } catch (CelValidationException | CelEvaluationException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /** Null counts as absent, as in Kubernetes. */
    private static Object value(JsonNode json) {
        return switch (json.getNodeType()) {
            case OBJECT -> {
                Map<String, Object> fields = new LinkedHashMap<>();
                json.propertyStream()
                        .filter(field -> !field.getValue().isNull())
                        .forEach(field -> fields.put(field.getKey(), value(field.getValue())));
                yield fields;
            }
            case ARRAY -> json.valueStream().map(PolicyExpressions::value).toList();
            case NUMBER -> json.isIntegralNumber() ? (Object) json.asLong() : (Object) json.asDouble();
            case BOOLEAN -> json.asBoolean();
            case STRING, BINARY, POJO -> json.asText();
            case NULL, MISSING -> NullValue.NULL_VALUE;
        };
    }

    /** Converts each input and evaluates each variable at most once. */
    private final class Evaluation implements CelVariableResolver {
        private final Map<String, JsonNode> inputs;
        private final Map<String, Object> known = new HashMap<>();

        Evaluation(Map<String, JsonNode> inputs) {
            this.inputs = inputs;
        }

        Evaluation with(JsonNode parameter) {
            Map<String, JsonNode> all = new HashMap<>(inputs);
            all.put(PARAMS, parameter);
            return new Evaluation(all);
        }

        Stream<String> failures() {
            return spec.path("validations")
                    .valueStream()
                    .filter(validation -> !holds(validation))
                    .map(validation -> evaluate(
                                    validation.path("messageExpression").asText())
                            .toString());
        }

        boolean holds(JsonNode condition) {
            return Boolean.TRUE.equals(evaluate(condition.path(EXPRESSION).asText()));
        }

        @Override
        public Optional<Object> find(String name) {
            // One variable can use another, which rules out computeIfAbsent.
            if (!known.containsKey(name)) {
                Optional.ofNullable(inputs.get(name))
                        .map(PolicyExpressions::value)
                        .or(() -> Optional.ofNullable(variables.get(name)).map(this::evaluate))
                        .ifPresent(value -> known.put(name, value));
            }
            return Optional.ofNullable(known.get(name));
        }

        private Object evaluate(String expression) {
            CostMeter meter = new CostMeter();
            try {
                Object result = programs.computeIfAbsent(expression, PolicyExpressions.this::compile)
                        .trace(this, meter);
                if (meter.isExceeded()) {
                    throw new IllegalStateException(meter.explanation());
                }
                return Objects.requireNonNull(result);
            } catch (CelEvaluationException e) {
                throw new IllegalStateException(meter.isExceeded() ? meter.explanation() : e.getMessage(), e);
            }
        }
    }
}
