// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.statemesh.kube.embedded.status.Cause;

/** Compiles the rules of one schema node, and reports each mistake in them at its place in the definition. */
final class RuleCompiler {
    private static final List<String> REASONS =
            List.of("FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired");
    private static final Pattern PATH_STEP = Pattern.compile("\\G(?:\\.([^.\\[\\]]+)|\\['([^']*)'])");

    private final Shape shape;
    private final Map<String, CelType> structs;
    private final boolean hasOldValue;
    private final List<Cause> causes;
    private final Map<Boolean, CelCompiler> compilers = new HashMap<>();

    /**
     * Creates a compiler. {@code hasOldValue} is false below a list whose items cannot be matched with those of the
     * object's previous version.
     */
    RuleCompiler(Shape shape, Map<String, CelType> structs, boolean hasOldValue, List<Cause> causes) {
        this.shape = shape;
        this.structs = structs;
        this.hasOldValue = hasOldValue;
        this.causes = causes;
    }

    /** Empty if the expression is unusable; {@code causes} then says why. */
    Optional<Rule> compile(JsonNode source, String at) {
        String text = source.path("rule").asText("").strip();
        if (text.isEmpty()) {
            causes.add(Cause.required(at + ".rule", "rule is not specified"));
            return Optional.empty();
        }
        boolean optional = source.path("optionalOldSelf").asBoolean();
        CelCompiler compiler =
                compilers.computeIfAbsent(optional, _ -> Environment.compiler(structs, shape.type(), optional));
        String message = message(source, at);
        String reason = source.path("reason").asText("FieldValueInvalid");
        if (!REASONS.contains(reason)) {
            causes.add(Cause.notSupported(at + ".reason", reason, REASONS));
        }
        String fieldPath = fieldPath(source.path("fieldPath").asText(""), at + ".fieldPath");
        String messageExpression = source.path("messageExpression").asText("");
        CelRuntime.Program messageProgram = messageExpression.isEmpty()
                ? null
                : expression(compiler, messageExpression, SimpleType.STRING, at + ".messageExpression")
                        .map(Expression::program)
                        .orElse(null);
        return expression(compiler, text, SimpleType.BOOL, at + ".rule").map(rule -> {
            if (rule.usesOldSelf() && !hasOldValue) {
                causes.add(
                        Cause.invalidText(
                                at + ".rule",
                                text,
                                "oldSelf cannot be used on the uncorrelatable portion of the schema; every list above it needs x-kubernetes-list-type: map"));
            }
            if (optional && !rule.usesOldSelf()) {
                causes.add(Cause.invalid(
                        at + ".optionalOldSelf", "true", "may not be set if oldSelf is not used in rule"));
            }
            return new Rule(
                    text, rule.program(), message, messageProgram, reason, fieldPath, rule.usesOldSelf(), optional);
        });
    }

    private record Expression(CelRuntime.Program program, boolean usesOldSelf) {}

    private Optional<Expression> expression(CelCompiler compiler, String text, CelType wanted, String at) {
        String problem;
        try {
            CelAbstractSyntaxTree checked = compiler.compile(text).getAst();
            if (checked.getResultType().kind() == wanted.kind()) {
                boolean usesOldSelf = checked.getReferenceMap().values().stream()
                        .anyMatch(reference -> reference.name().equals(Environment.OLD_SELF));
                return Optional.of(new Expression(Environment.program(checked), usesOldSelf));
            }
            problem = "must evaluate to a " + wanted.name();
        } catch (CelValidationException e) {
            problem = "compilation failed: "
                    + e.getErrors().stream().map(CelIssue::getMessage).collect(Collectors.joining("; "));
        } catch (CelEvaluationException e) {
            problem = "compilation failed: " + e.getMessage();
        }
        causes.add(Cause.invalidText(at, text, problem));
        return Optional.empty();
    }

    private String message(JsonNode source, String at) {
        String message = source.path("message").asText("").strip();
        if (message.lines().count() > 1) {
            causes.add(Cause.invalidText(at + ".message", message, "message must not contain line breaks"));
        }
        return message;
    }

    /** Converts {@code .limits['cpu']} to the form that errors show, {@code .limits[cpu]}. */
    private String fieldPath(String path, String at) {
        StringBuilder field = new StringBuilder();
        Matcher step = PATH_STEP.matcher(path);
        Shape current = shape;
        int end = 0;
        while (current != null && step.find()) {
            String name = Objects.requireNonNullElse(step.group(1), step.group(2));
            boolean isMap = current.type() instanceof MapType;
            field.append(isMap ? "[" + name + "]" : "." + name);
            current = isMap ? current.element() : current.properties().get(name);
            end = step.end();
        }
        if (current == null || end != path.length()) {
            causes.add(Cause.invalidText(
                    at, path, "must be a valid path to a field of the schema, such as .a.b or .a['b.c']"));
        }
        return field.toString();
    }
}
