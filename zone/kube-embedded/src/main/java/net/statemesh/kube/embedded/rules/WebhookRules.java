// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.statemesh.kube.embedded.status.Cause;

/** Validates mutating and validating webhook configurations. */
final class WebhookRules extends SpecRules {
    private static final int MAX_TIMEOUT_SECONDS = 30;
    private static final int LEAST_NAME_SEGMENTS = 3;

    @Override
    public boolean isNewGeneration(ObjectNode next, ObjectNode before) {
        return !next.path("webhooks").equals(before.path("webhooks"));
    }

    @Override
    void check(ObjectNode configuration, FieldChecks fields) {
        Set<String> names = new HashSet<>();
        fields.each(configuration, "", "webhooks", (webhook, at) -> {
            String name = webhook.path("name").asText("");
            fields.add(Names.subdomain(at + ".name", name));
            if (name.split("\\.", -1).length < LEAST_NAME_SEGMENTS) {
                fields.add(Cause.invalidText(
                        at + ".name", name, "should be a domain with at least three segments separated by dots"));
            }
            if (!names.add(name)) {
                fields.add(Cause.duplicate(at + ".name", '"' + name + '"'));
            }
            checkWebhook(webhook, at, fields);
        });
    }

    private static void checkWebhook(JsonNode webhook, String at, FieldChecks fields) {
        fields.required(webhook, at, "sideEffects");
        fields.oneOf(webhook, at, "sideEffects", "None", "NoneOnDryRun");
        fields.oneOf(webhook, at, "failurePolicy", "Fail", "Ignore");
        fields.oneOf(webhook, at, "matchPolicy", "Equivalent", "Exact");
        fields.oneOf(webhook, at, "reinvocationPolicy", "IfNeeded", "Never");
        fields.between(webhook, at, "timeoutSeconds", 1, MAX_TIMEOUT_SECONDS);
        Templates.checkSelector(webhook.path("namespaceSelector"), at + ".namespaceSelector", fields);
        Templates.checkSelector(webhook.path("objectSelector"), at + ".objectSelector", fields);
        fields.each(webhook, at, "rules", (rule, here) -> checkRule(rule, here, fields));
        ClientConfigs.check(webhook, at, "admissionReviewVersions", fields.causes());
    }

    private static void checkRule(JsonNode rule, String at, FieldChecks fields) {
        List<String> operations = List.of("*", "CONNECT", "CREATE", "DELETE", "UPDATE");
        fields.oneOf(rule, at, "scope", "*", "Cluster", "Namespaced");
        fields.required(rule, at, "resources");
        for (String field : List.of("operations", "apiGroups", "apiVersions")) {
            JsonNode list = rule.path(field);
            if (fields.required(rule, at, field)
                    && list.size() > 1
                    && list.valueStream().anyMatch(each -> each.asText().equals("*"))) {
                fields.add(
                        Cause.invalid(at + "." + field, list.toString(), "if '*' is present, must not specify others"));
            }
        }
        fields.each(rule, at, "operations", (operation, here) -> {
            if (!operations.contains(operation.asText())) {
                fields.add(Cause.notSupported(here, operation.asText(), operations));
            }
        });
    }
}
