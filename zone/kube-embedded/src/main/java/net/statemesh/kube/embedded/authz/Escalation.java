// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.authz;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.statemesh.kube.embedded.authn.User;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.status.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Prevents privilege escalation. A role or binding may grant only permissions that its writer holds, unless the writer
 * has the escalate or bind verb or is in {@code system:masters}. Updates that change no grant pass.
 */
public final class Escalation {
    private static final String GROUP = "rbac.authorization.k8s.io";
    /** Each combination is checked separately, and a short rule can expand to billions. */
    private static final int MAX_PERMISSIONS = 10_000;

    /** The labels of a rule's fields, in print order. */
    private static final Map<String, String> PRINTED = new LinkedHashMap<>();

    /** An aggregated role can gain any rule later, so writing one requires every verb on every resource. */
    private static final ObjectNode EVERYTHING = Json.object();

    static {
        PRINTED.put("apiGroups", "APIGroups");
        PRINTED.put("resources", "Resources");
        PRINTED.put("nonResourceURLs", "NonResourceURLs");
        PRINTED.put("resourceNames", "ResourceNames");
        PRINTED.put("verbs", "Verbs");
        List.of("verbs", "apiGroups", "resources")
                .forEach(field -> EVERYTHING.putArray(field).add("*"));
    }

    private final Rbac rbac;

    public Escalation(Rbac rbac) {
        this.rbac = rbac;
    }

    public void check(ResourceCall call, @Nullable JsonNode before, JsonNode after) {
        User user = call.user();
        if (!call.type().group().equals(GROUP) || user.inGroup(User.MASTERS)) {
            return;
        }
        boolean binding = call.type().plural().endsWith("bindings");
        if (before != null && same(before, after, binding)) {
            return;
        }
        String namespace = call.namespace();
        JsonNode roleRef = after.path("roleRef");
        Attributes explicit = binding
                ? new Attributes(
                        "bind",
                        GROUP,
                        "v1",
                        plural(roleRef),
                        "",
                        namespace,
                        roleRef.path("name").asText(),
                        "")
                : new Attributes("escalate", GROUP, "v1", call.type().plural(), "", namespace, Meta.name(after), "");
        if (rbac.decide(user, explicit).allowed()) {
            return;
        }
        List<JsonNode> granted = new ArrayList<>();
        if (binding) {
            if (rbac.role(roleRef, namespace) == null) {
                // Otherwise, the role's later creator would decide what this binding grants.
                throw ApiException.notFound(
                        GROUP, plural(roleRef), roleRef.path("name").asText());
            }
            granted.addAll(rbac.rulesOf(roleRef, namespace));
        } else {
            after.path("rules").forEach(granted::add);
            if (!after.path("aggregationRule").isMissingNode()) {
                granted.add(EVERYTHING);
            }
        }
        if (granted.stream().mapToDouble(Rule::permissions).sum() > MAX_PERMISSIONS) {
            throw ApiException.forbidden(
                    GROUP,
                    call.type().plural(),
                    Meta.name(after),
                    "the rules expand to more than " + MAX_PERMISSIONS
                            + " combinations of verb, API group, resource and name;"
                            + " split them into several roles");
        }
        List<JsonNode> held = rbac.rules(user, namespace);
        List<JsonNode> missing =
                granted.stream().filter(rule -> !Rule.covers(held, rule)).toList();
        if (!missing.isEmpty()) {
            throw ApiException.forbidden(
                    GROUP,
                    call.type().plural(),
                    Meta.name(after),
                    "user \"" + user.name()
                            + "\" (groups=" + quoted(user.groups())
                            + ") is attempting to grant RBAC permissions not currently held:\n"
                            + String.join(
                                    "\n",
                                    missing.stream().map(Escalation::compact).toList()));
        }
    }

    /** Formats a rule as Kubernetes does. */
    private static String compact(JsonNode rule) {
        List<String> parts = new ArrayList<>();
        PRINTED.forEach((field, label) -> {
            if (!rule.path(field).isEmpty()) {
                parts.add(label + ":"
                        + quoted(rule.path(field)
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList()));
            }
        });
        return "{" + String.join(", ", parts) + "}";
    }

    private static String quoted(List<String> values) {
        return values.stream().map(value -> '"' + value + '"').collect(Collectors.joining(" ", "[", "]"));
    }

    private static boolean same(JsonNode before, JsonNode after, boolean binding) {
        return binding
                ? before.path("roleRef").equals(after.path("roleRef"))
                        && before.path("subjects").equals(after.path("subjects"))
                : before.path("rules").equals(after.path("rules"))
                        && before.path("aggregationRule").equals(after.path("aggregationRule"))
                        && Meta.labels(before).equals(Meta.labels(after));
    }

    private static String plural(JsonNode roleRef) {
        return roleRef.path("kind").asText().equals("ClusterRole") ? "clusterroles" : "roles";
    }
}
