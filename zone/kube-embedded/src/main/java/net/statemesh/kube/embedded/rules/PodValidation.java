// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.kube.embedded.status.Cause;

/** Validates a pod spec with a subset of Kubernetes' rules. */
final class PodValidation {
    private static final int MAX_NAME_SERVERS = 3;
    private static final int MAX_SEARCHES = 32;

    private final FieldChecks fields;
    private final List<Cause> causes;

    PodValidation(List<Cause> causes) {
        this.fields = new FieldChecks(causes);
        this.causes = causes;
    }

    void spec(JsonNode spec, String at) {
        fields.oneOf(spec, at, "restartPolicy", "Always", "Never", "OnFailure");
        fields.oneOf(spec, at, "dnsPolicy", "ClusterFirst", "ClusterFirstWithHostNet", "Default", "None");
        fields.oneOf(spec, at, "preemptionPolicy", "Never", "PreemptLowerPriority");
        fields.atLeast(spec, at, "terminationGracePeriodSeconds", 0);
        fields.between(spec, at, "activeDeadlineSeconds", 1, FieldChecks.MAX_INT);
        names(spec, at);
        Set<String> volumes = new VolumeValidation(fields).check(spec, at);
        if (spec.path("containers").isEmpty()) {
            fields.add(Cause.required(at + ".containers", ""));
        }
        ContainerValidation container = new ContainerValidation(fields, volumes);
        for (String list : PodDefaults.CONTAINER_LISTS) {
            fields.each(spec, at, list, (each, here) -> container.check(each, here, list.equals("initContainers")));
        }
        dns(spec, at);
        security(spec, at);
        new PlacementValidation(fields, causes).check(spec, at);
    }

    private void names(JsonNode spec, String at) {
        for (String field : List.of("hostname", "subdomain")) {
            String name = spec.path(field).asText("");
            if (!name.isEmpty()) {
                fields.add(Names.label(at + "." + field, name));
            }
        }
        for (String field : List.of("nodeName", "serviceAccountName", "priorityClassName", "runtimeClassName")) {
            String name = spec.path(field).asText("");
            if (!name.isEmpty()) {
                fields.add(Names.subdomain(at + "." + field, name));
            }
        }
    }

    private void dns(JsonNode spec, String at) {
        JsonNode config = spec.path("dnsConfig");
        String here = at + ".dnsConfig";
        boolean none = spec.path("dnsPolicy").asText("").equals("None");
        if (none && config.isMissingNode()) {
            fields.add(Cause.required(here, "must provide `dnsConfig` when `dnsPolicy` is None"));
        } else if (none && config.path("nameservers").isEmpty()) {
            fields.add(Cause.required(
                    here + ".nameservers", "must provide at least one DNS nameserver when `dnsPolicy` is None"));
        }
        Map.of("nameservers", MAX_NAME_SERVERS, "searches", MAX_SEARCHES).forEach((field, most) -> {
            if (config.path(field).size() > most) {
                fields.add(Cause.invalid(
                        here + "." + field, config.path(field).toString(), "must not have more than " + most));
            }
        });
        fields.each(config, here, "options", (option, one) -> fields.required(option, one, "name"));
    }

    private void security(JsonNode spec, String at) {
        JsonNode context = spec.path("securityContext");
        String here = at + ".securityContext";
        for (String field : List.of("runAsUser", "runAsGroup", "fsGroup")) {
            fields.between(context, here, field, 0, FieldChecks.MAX_INT);
        }
        fields.oneOf(context, here, "fsGroupChangePolicy", "Always", "OnRootMismatch");
        if (spec.path("hostPID").asBoolean(false)
                && spec.path("shareProcessNamespace").asBoolean(false)) {
            fields.add(Cause.invalid(
                    at + ".shareProcessNamespace", "true", "ShareProcessNamespace and HostPID cannot both be enabled"));
        }
        if (spec.path("hostNetwork").asBoolean(false)) {
            fields.each(
                    spec, at, "containers", (container, one) -> fields.each(container, one, "ports", this::hostPort));
        }
    }

    private void hostPort(JsonNode port, String at) {
        if (port.has("hostPort") && !port.path("hostPort").equals(port.path("containerPort"))) {
            fields.add(Cause.invalid(
                    at + ".containerPort",
                    port.path("containerPort").asText(),
                    "must match `hostPort` when `hostNetwork` is true"));
        }
    }
}
