// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import net.statemesh.kube.embedded.status.Cause;

/** Validates the containers of one pod, including that names and host ports are unique. */
final class ContainerValidation {
    private static final Pattern ENV_NAME = Pattern.compile("[-._a-zA-Z][-._a-zA-Z0-9]*");
    private static final List<String> PROBES = List.of("livenessProbe", "readinessProbe", "startupProbe");
    private static final List<String> VALUE_SOURCES =
            List.of("configMapKeyRef", "fieldRef", "resourceFieldRef", "secretKeyRef");
    private static final Set<String> RESOURCES = Set.of("cpu", "memory", "ephemeral-storage");

    private final FieldChecks fields;
    private final HandlerValidation handlers;
    private final Set<String> volumes;
    private final Set<String> names = new HashSet<>();
    private final Set<String> hostPorts = new HashSet<>();

    ContainerValidation(FieldChecks fields, Set<String> volumes) {
        this.fields = fields;
        this.handlers = new HandlerValidation(fields);
        this.volumes = volumes;
    }

    void check(JsonNode container, String at, boolean init) {
        fields.uniqueName(container, at, names);
        String image = container.path("image").asText("");
        if (fields.required(container, at, "image") && !image.equals(image.strip())) {
            fields.add(Cause.invalidText(at + ".image", image, "must not have leading or trailing whitespace"));
        }
        fields.oneOf(container, at, "imagePullPolicy", "Always", "IfNotPresent", "Never");
        fields.oneOf(container, at, "terminationMessagePolicy", "FallbackToLogsOnError", "File");
        Set<String> portNames = new HashSet<>();
        fields.each(container, at, "ports", (port, here) -> port(port, here, portNames));
        fields.each(container, at, "env", this::variable);
        fields.each(container, at, "envFrom", this::envFrom);
        resources(container.path("resources"), at + ".resources");
        probesAndHooks(container, at, init);
        mounts(container.path("volumeMounts"), at + ".volumeMounts");
        security(container.path("securityContext"), at + ".securityContext");
    }

    /** An init container may have probes and hooks only if it is a sidecar. */
    private void probesAndHooks(JsonNode container, String at, boolean init) {
        boolean sidecar = container.path("restartPolicy").asText("").equals("Always");
        if (!init && container.has("restartPolicy")) {
            fields.add(Cause.forbidden(at + ".restartPolicy", "may not be set for non-init containers"));
        } else if (init && container.has("restartPolicy") && !sidecar) {
            fields.oneOf(container, at, "restartPolicy", "Always");
        }
        PROBES.forEach(probe -> handlers.probe(container.path(probe), at + "." + probe));
        handlers.hook(container.at("/lifecycle/postStart"), at + ".lifecycle.postStart");
        handlers.hook(container.at("/lifecycle/preStop"), at + ".lifecycle.preStop");
        for (String field : List.of("livenessProbe", "readinessProbe", "startupProbe", "lifecycle")) {
            if (init && !sidecar && container.has(field)) {
                fields.add(Cause.forbidden(
                        at + "." + field, "may not be set for init containers without restartPolicy=Always"));
            }
        }
    }

    private void port(JsonNode port, String at, Set<String> portNames) {
        fields.oneOf(port, at, "protocol", "SCTP", "TCP", "UDP");
        if (port.path("containerPort").asLong(0) == 0) {
            fields.add(Cause.required(at + ".containerPort", ""));
        }
        for (String field : List.of("containerPort", "hostPort")) {
            if (port.path(field).asLong(0) != 0) {
                fields.between(port, at, field, 1, FieldChecks.MAX_PORT);
            }
        }
        String name = port.path("name").asText("");
        if (!name.isEmpty()) {
            fields.portName(name, at + ".name");
            fields.unique(name, at + ".name", portNames);
        }
        String taken = port.path("protocol").asText("TCP") + "/"
                + port.path("hostIP").asText("") + "/"
                + port.path("hostPort").asText();
        if (port.path("hostPort").asLong(0) != 0 && !hostPorts.add(taken)) {
            fields.add(Cause.duplicate(at + ".hostPort", port.path("hostPort").asText()));
        }
    }

    private void variable(JsonNode variable, String at) {
        if (fields.required(variable, at, "name")) {
            variableName(variable.path("name").asText(), at + ".name");
        }
        JsonNode source = variable.path("valueFrom");
        if (source.isMissingNode()) {
            return;
        }
        if (!variable.path("value").asText("").isEmpty()) {
            fields.add(Cause.invalidText(at + ".valueFrom", "", "may not be specified when `value` is not empty"));
        }
        fields.exactlyOne(source, at + ".valueFrom", VALUE_SOURCES);
        for (String kind : List.of("configMapKeyRef", "secretKeyRef")) {
            if (source.has(kind)) {
                fields.required(source.path(kind), at + ".valueFrom." + kind, "key");
            }
        }
    }

    private void envFrom(JsonNode source, String at) {
        fields.exactlyOne(source, at, List.of("configMapRef", "secretRef"));
        String prefix = source.path("prefix").asText("");
        if (!prefix.isEmpty()) {
            variableName(prefix, at + ".prefix");
        }
        for (String kind : List.of("configMapRef", "secretRef")) {
            if (source.has(kind)) {
                fields.required(source.path(kind), at + "." + kind, "name");
            }
        }
    }

    private void variableName(String name, String at) {
        if (!ENV_NAME.matcher(name).matches()) {
            fields.add(Cause.invalidText(
                    at,
                    name,
                    "a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.',"
                            + " and must not start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1',"
                            + " regex used for validation is '[-._a-zA-Z][-._a-zA-Z0-9]*')"));
        }
    }

    private void resources(JsonNode resources, String at) {
        for (String list : List.of("limits", "requests")) {
            for (var each : resources.path(list).properties()) {
                String here = at + "." + list + "[" + each.getKey() + "]";
                String value = each.getValue().asText();
                boolean known = RESOURCES.contains(each.getKey())
                        || each.getKey().startsWith("hugepages-")
                        || each.getKey().contains("/");
                if (!known) {
                    fields.add(Cause.invalidText(
                            here, each.getKey(), "must be a standard resource type or fully qualified"));
                } else if (!Quantity.isValid(value)) {
                    fields.add(
                            Cause.invalidText(
                                    here,
                                    value,
                                    "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"));
                } else if (Quantity.milli(value).signum() < 0) {
                    fields.add(Cause.invalidText(here, value, "must be greater than or equal to 0"));
                }
            }
        }
        for (var each : resources.path("requests").properties()) {
            JsonNode limit = resources.path("limits").path(each.getKey());
            if (!limit.isMissingNode()
                    && Quantity.milli(each.getValue().asText()).compareTo(Quantity.milli(limit.asText())) > 0) {
                fields.add(Cause.invalidText(
                        at + ".requests",
                        each.getValue().asText(),
                        "must be less than or equal to " + each.getKey() + " limit of " + limit.asText()));
            }
        }
    }

    private void mounts(JsonNode mounts, String at) {
        Set<String> paths = new HashSet<>();
        for (int i = 0; i < mounts.size(); i++) {
            JsonNode mount = mounts.get(i);
            String here = at + "[" + i + "]";
            String name = mount.path("name").asText("");
            String path = mount.path("mountPath").asText("");
            if (!volumes.contains(name)) {
                fields.add(Cause.notFound(here + ".name", name));
            }
            if (fields.required(mount, here, "mountPath")) {
                if (!paths.add(path)) {
                    fields.add(Cause.invalidText(here + ".mountPath", path, "must be unique"));
                }
                if (path.contains(":")) {
                    fields.add(Cause.invalidText(here + ".mountPath", path, "must not contain ':'"));
                }
            }
            // Kubernetes omits the mount's index from these error paths.
            fields.pathBelow(mount, at, "subPath");
            fields.pathBelow(mount, at, "subPathExpr");
            if (mount.has("subPath") && mount.has("subPathExpr")) {
                fields.add(Cause.invalidText(
                        here + ".subPathExpr",
                        mount.path("subPathExpr").asText(),
                        "subPathExpr and subPath are mutually exclusive"));
            }
            fields.oneOf(mount, here, "mountPropagation", "Bidirectional", "HostToContainer", "None");
        }
    }

    private void security(JsonNode context, String at) {
        for (String field : List.of("runAsUser", "runAsGroup")) {
            fields.between(context, at, field, 0, FieldChecks.MAX_INT);
        }
        if (context.path("privileged").asBoolean(false)
                && !context.path("allowPrivilegeEscalation").asBoolean(true)) {
            fields.add(Cause.invalidText(
                    at, "", "cannot set `allowPrivilegeEscalation` to false and `privileged` to true"));
        }
    }
}
