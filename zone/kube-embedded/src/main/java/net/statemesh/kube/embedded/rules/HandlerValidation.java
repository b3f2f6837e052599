// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;
import net.statemesh.kube.embedded.status.Cause;

/** Validates a container's probes and lifecycle hooks. */
final class HandlerValidation {
    private static final List<String> OF_PROBES = List.of("exec", "httpGet", "tcpSocket", "grpc");
    private static final List<String> OF_HOOKS = List.of("exec", "httpGet", "tcpSocket", "sleep");
    /** A token of RFC 9110. */
    private static final Pattern HEADER_NAME = Pattern.compile("[-A-Za-z0-9!#$%&'*+.^_`|~]+");

    private final FieldChecks fields;

    HandlerValidation(FieldChecks fields) {
        this.fields = fields;
    }

    void probe(JsonNode probe, String at) {
        if (!probe.isObject()) {
            return;
        }
        handler(probe, at, OF_PROBES);
        fields.atLeast(probe, at, "initialDelaySeconds", 0);
        for (String field : List.of(
                "timeoutSeconds",
                "periodSeconds",
                "successThreshold",
                "failureThreshold",
                "terminationGracePeriodSeconds")) {
            fields.atLeast(probe, at, field, 1);
        }
        if (!at.endsWith("readinessProbe") && probe.path("successThreshold").asLong(1) != 1) {
            fields.add(Cause.invalid(
                    at + ".successThreshold", probe.path("successThreshold").asText(), "must be 1"));
        }
        if (at.endsWith("readinessProbe") && probe.has("terminationGracePeriodSeconds")) {
            fields.add(Cause.invalid(
                    at + ".terminationGracePeriodSeconds",
                    probe.path("terminationGracePeriodSeconds").asText(),
                    "must not be set for readinessProbes"));
        }
    }

    void hook(JsonNode hook, String at) {
        if (hook.isObject()) {
            handler(hook, at, OF_HOOKS);
            fields.atLeast(hook.path("sleep"), at + ".sleep", "seconds", 0);
        }
    }

    private void handler(JsonNode handler, String at, List<String> kinds) {
        List<String> named = kinds.stream().filter(handler::has).toList();
        if (named.isEmpty()) {
            fields.add(Cause.required(at, "must specify a handler type"));
        } else if (named.size() > 1) {
            fields.add(Cause.forbidden(at, "may not specify more than 1 handler type"));
        }
        for (String kind : named) {
            JsonNode how = handler.path(kind);
            String here = at + "." + kind;
            switch (kind) {
                case "exec" -> fields.required(how, here, "command");
                case "httpGet" -> {
                    fields.required(how, here, "path");
                    fields.oneOf(how, here, "scheme", "HTTP", "HTTPS");
                    headers(how.path("httpHeaders"), here + ".httpHeaders");
                    fields.portReference(how.path("port"), here + ".port");
                }
                case "tcpSocket", "grpc" -> fields.portReference(how.path("port"), here + ".port");
                default -> {}
            }
        }
    }

    private void headers(JsonNode headers, String at) {
        for (JsonNode header : headers) {
            String name = header.path("name").asText("");
            if (!HEADER_NAME.matcher(name).matches()) {
                fields.add(Cause.invalidText(
                        at,
                        name,
                        "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name')"));
            }
        }
    }
}
