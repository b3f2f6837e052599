// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.regex.Pattern;
import net.statemesh.kube.embedded.status.Cause;

/** Validates Ingresses. */
final class IngressRules extends SpecRules {
    private static final Pattern ADDRESS = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");
    private static final List<String> NEVER_INSIDE = List.of("//", "/./", "/../", "%2f", "%2F");
    private static final List<String> NEVER_LAST = List.of("/..", "/.");

    @Override
    public List<String> warnings(ObjectNode ingress) {
        return ingress.at("/metadata/annotations").has("kubernetes.io/ingress.class")
                        && !ingress.path("spec").has("ingressClassName")
                ? List.of(
                        "annotation \"kubernetes.io/ingress.class\" is deprecated, please use 'spec.ingressClassName' instead")
                : List.of();
    }

    @Override
    void check(ObjectNode ingress, FieldChecks fields) {
        JsonNode spec = ingress.path("spec");
        if (spec.has("defaultBackend")) {
            checkBackend(spec.path("defaultBackend"), "spec.defaultBackend", fields);
        } else if (!spec.has("rules")) {
            fields.add(Cause.invalid("spec", spec.toString(), "either `defaultBackend` or `rules` must be specified"));
        }
        if (spec.has("ingressClassName")) {
            fields.add(Names.subdomain(
                    "spec.ingressClassName", spec.path("ingressClassName").asText()));
        }
        fields.each(spec, "spec", "rules", (rule, at) -> {
            if (rule.has("host")) {
                checkHost(rule.path("host").asText(), at + ".host", fields);
            }
            if (rule.has("http") && fields.required(rule.path("http"), at + ".http", "paths")) {
                fields.each(rule.path("http"), at + ".http", "paths", (path, here) -> checkPath(path, here, fields));
            }
        });
        fields.each(spec, "spec", "tls", (tls, at) -> {
            fields.each(tls, at, "hosts", (host, here) -> checkHost(host.asText(), here, fields));
            if (tls.has("secretName")) {
                fields.add(Names.subdomain(
                        at + ".secretName", tls.path("secretName").asText()));
            }
        });
    }

    private static void checkHost(String host, String at, FieldChecks fields) {
        String name = host.startsWith("*.") ? host.substring(2) : host;
        if (ADDRESS.matcher(host).matches()) {
            fields.add(Cause.invalidText(at, host, "must be a DNS name, not an IP address"));
        } else if (name.contains("*")) {
            fields.add(Cause.invalidText(at, host, "a wildcard must be the whole first label (e.g. '*.example.com')"));
        } else {
            fields.add(Names.subdomain(at, name));
        }
    }

    private static void checkPath(JsonNode rule, String at, FieldChecks fields) {
        String path = rule.path("path").asText("");
        String type = rule.path("pathType").asText("");
        if (type.isEmpty()) {
            fields.add(Cause.required(at + ".pathType", "pathType must be specified"));
        }
        fields.oneOf(rule, at, "pathType", "Exact", "ImplementationSpecific", "Prefix");
        boolean strict = type.equals("Exact") || type.equals("Prefix");
        if (!path.startsWith("/") && (strict || !path.isEmpty())) {
            fields.add(Cause.invalidText(at + ".path", path, "must be an absolute path"));
        }
        if (strict) {
            NEVER_INSIDE.stream()
                    .filter(path::contains)
                    .forEach(part ->
                            fields.add(Cause.invalidText(at + ".path", path, "must not contain '" + part + "'")));
            NEVER_LAST.stream()
                    .filter(path::endsWith)
                    .forEach(part ->
                            fields.add(Cause.invalidText(at + ".path", path, "cannot end with '" + part + "'")));
        }
        checkBackend(rule.path("backend"), at + ".backend", fields);
    }

    private static void checkBackend(JsonNode backend, String at, FieldChecks fields) {
        fields.exactlyOne(backend, at, List.of("resource", "service"));
        if (backend.has("resource")) {
            fields.required(backend.path("resource"), at + ".resource", "kind");
            fields.required(backend.path("resource"), at + ".resource", "name");
        }
        JsonNode service = backend.path("service");
        if (service.isObject()) {
            if (fields.required(service, at + ".service", "name")) {
                fields.add(Names.label1035(
                        at + ".service.name", service.path("name").asText()));
            }
            fields.exactlyOne(service.path("port"), at + ".service.port", List.of("name", "number"));
            service.path("port")
                    .properties()
                    .forEach(each -> fields.portReference(each.getValue(), at + ".service.port." + each.getKey()));
        }
    }
}
