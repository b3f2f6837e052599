// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import com.google.common.base.Throwables;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.kube.embedded.status.Cause;
import org.jspecify.annotations.Nullable;

/**
 * One compiled entry of {@code x-kubernetes-validations}.
 *
 * @param message the fixed message; empty if the rule has none
 * @param fieldPath what is appended to the path of the node in an error, such as {@code .limits[cpu]}
 * @param isTransition whether the rule uses {@code oldSelf}
 */
record Rule(
        String text,
        CelRuntime.Program program,
        String message,
        CelRuntime.@Nullable Program messageProgram,
        String reason,
        String fieldPath,
        boolean isTransition,
        boolean isOldSelfOptional) {
    private static final int MAX_MESSAGE_CHARS = 5 * 1024;

    /**
     * Evaluates the rule.
     *
     * @param oldSelf null if there is no previous value
     * @param type the JSON type of the node, which errors show in the place of its value
     */
    Optional<Cause> check(Object self, @Nullable Object oldSelf, String path, String type, CostMeter meter) {
        Map<String, Object> variables = new HashMap<>(Map.of(Environment.SELF, self));
        if (isOldSelfOptional) {
            variables.put(Environment.OLD_SELF, Optional.ofNullable(oldSelf));
        } else if (oldSelf != null) {
            variables.put(Environment.OLD_SELF, oldSelf);
        } else if (isTransition) {
            return Optional.empty();
        }
        String error;
        try {
            meter.startRule();
            Object result = program.trace(variables, meter);
            if (!meter.isExceeded()) {
                return Boolean.TRUE.equals(result)
                        ? Optional.empty()
                        : Optional.of(failure(field(path + fieldPath), type, message(variables, meter)));
            }
            error = meter.explanation();
        } catch (CelEvaluationException e) {
            error = meter.isExceeded() ? meter.explanation() : cause(e);
        }
        return Optional.of(Cause.invalidText(
                field(path), type, error + " evaluating rule: " + (message.isEmpty() ? text : message)));
    }

    /** Falls back to the fixed message if the message expression fails or its result is unusable. */
    private String message(Map<String, Object> variables, CostMeter meter) {
        String fallback = message.isEmpty() ? "failed rule: " + text : message;
        try {
            meter.startRule();
            return messageProgram != null
                            && messageProgram.trace(variables, meter) instanceof String computed
                            && computed.length() <= MAX_MESSAGE_CHARS
                            && computed.strip().lines().count() == 1
                    ? computed.strip()
                    : fallback;
        } catch (CelEvaluationException e) {
            return fallback;
        }
    }

    private Cause failure(String field, String type, String detail) {
        return switch (reason) {
            case "FieldValueForbidden" -> Cause.forbidden(field, detail);
            case "FieldValueRequired" -> Cause.required(field, detail);
            case "FieldValueDuplicate" -> Cause.duplicate(field, '"' + type + "\": " + detail);
            default -> Cause.invalidText(field, type, detail);
        };
    }

    /** A path as errors show it; Kubernetes prints the root as {@code <nil>}. */
    static String field(String path) {
        return path.isEmpty() ? "<nil>" : path.replaceFirst("^\\.", "");
    }

    private static String cause(CelEvaluationException failure) {
        String text =
                Objects.requireNonNullElse(Throwables.getRootCause(failure).getMessage(), "evaluation failed");
        return text.substring(0, Math.min(text.length(), MAX_MESSAGE_CHARS));
    }
}
