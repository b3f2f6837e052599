// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.statemesh.kube.embedded.status.Cause;

/** Mutating- and ValidatingWebhookConfigurations. */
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
        if (webhook.path("admissionReviewVersions")
                .valueStream()
                .map(JsonNode::asText)
                .noneMatch(List.of("v1", "v1beta1")::contains)) {
            fields.add(Cause.required(at + ".admissionReviewVersions", "must specify one of v1, v1beta1"));
        }
        Templates.checkSelector(webhook.path("namespaceSelector"), at + ".namespaceSelector", fields);
        Templates.checkSelector(webhook.path("objectSelector"), at + ".objectSelector", fields);
        fields.each(webhook, at, "rules", (rule, here) -> checkRule(rule, here, fields));
        checkClient(webhook.path("clientConfig"), at + ".clientConfig", fields);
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

    private static void checkClient(JsonNode client, String at, FieldChecks fields) {
        fields.exactlyOne(client, at, List.of("url", "service"));
        if (client.has("url") && !isPlainHttps(client.path("url").asText())) {
            fields.add(Cause.invalidText(
                    at + ".url",
                    client.path("url").asText(),
                    "must be https://host[:port][/path], without user, query or fragment"));
        }
        try {
            Base64.getDecoder().decode(client.path("caBundle").asText("").replaceAll("[\r\n]", ""));
        } catch (IllegalArgumentException e) {
            fields.add(Cause.invalidText(at + ".caBundle", "...", "must be PEM certificates in base64"));
        }
        JsonNode service = client.path("service");
        if (service.isObject()) {
            fields.required(service, at + ".service", "namespace");
            fields.required(service, at + ".service", "name");
            fields.between(service, at + ".service", "port", 1, FieldChecks.MAX_PORT);
            String path = service.path("path").asText("");
            if (!path.isEmpty() && (!path.startsWith("/") || !isPlainHttps("https://service" + path))) {
                fields.add(Cause.invalidText(at + ".service.path", path, "must be a path that starts with a '/'"));
            }
        }
    }

    private static boolean isPlainHttps(String url) {
        try {
            URI uri = new URI(url);
            return "https".equals(uri.getScheme())
                    && uri.getHost() != null
                    && uri.getRawUserInfo() == null
                    && uri.getRawQuery() == null
                    && uri.getRawFragment() == null;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
