// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.selector.LabelSelector;
import net.statemesh.kube.embedded.status.Cause;

/** Defaults and validates pod templates and their selectors. */
final class Templates {
    private Templates() {}

    static void fillIn(ObjectNode spec) {
        if (spec.get("template") instanceof ObjectNode template) {
            PodDefaults.fillInTemplate(template);
        }
    }

    static void check(JsonNode template, String at, FieldChecks fields) {
        MetadataRules.labelsAndAnnotations(template.path("metadata"), at + ".metadata", fields.causes());
        new PodValidation(fields.causes()).spec(template.path("spec"), at + ".spec");
        if (template.path("spec").has("ephemeralContainers")) {
            fields.add(Cause.forbidden(
                    at + ".spec.ephemeralContainers", "ephemeral containers not allowed in pod template"));
        }
    }

    /** Validates the selector, template and counts of a workload whose pods run until replaced. */
    static void checkLongRunning(JsonNode spec, JsonNode selector, FieldChecks fields) {
        fields.notNegative(spec, "spec", "replicas", "minReadySeconds", "revisionHistoryLimit");
        JsonNode pod = spec.at("/template/spec");
        checkSelection(selector, spec.path("template"), "spec", fields);
        check(spec.path("template"), "spec.template", fields);
        fields.oneOf(pod, "spec.template.spec", "restartPolicy", "Always");
        if (pod.has("activeDeadlineSeconds")) {
            fields.add(
                    Cause.forbidden("spec.template.spec.activeDeadlineSeconds", "is only supported in a Pod or a Job"));
        }
    }

    static void checkSelection(JsonNode selector, JsonNode template, String at, FieldChecks fields) {
        String text = LabelSelector.text(selector);
        if (selector.isMissingNode()) {
            fields.add(Cause.required(at + ".selector", ""));
        } else if (text.isEmpty()) {
            fields.add(Cause.invalid(
                    at + ".selector", selector.toString(), "empty selector is invalid: it would select every pod"));
        } else if (checkSelector(selector, at + ".selector", fields)
                && !LabelSelector.parse(text).matches(template)) {
            JsonNode labels = Meta.labels(template);
            fields.add(Cause.invalid(
                    at + ".template.metadata.labels",
                    labels.isMissingNode() ? "null" : labels.toString(),
                    "`selector` does not match template `labels`"));
        }
    }

    /** Returns whether a selector is well formed, and adds causes if not. */
    static boolean checkSelector(JsonNode selector, String at, FieldChecks fields) {
        int found = fields.causes().size();
        Names.labels(at + ".matchLabels", selector.path("matchLabels"), fields.causes());
        fields.each(selector, at, "matchExpressions", (expression, here) -> checkExpression(expression, here, fields));
        return fields.causes().size() == found;
    }

    private static void checkExpression(JsonNode expression, String at, FieldChecks fields) {
        fields.add(Names.qualifiedName(at + ".key", expression.path("key").asText("")));
        fields.each(expression, at, "values", (value, here) -> fields.add(Names.labelValue(here, value.asText(""))));
        fields.selectorOperator(expression, at);
    }
}
