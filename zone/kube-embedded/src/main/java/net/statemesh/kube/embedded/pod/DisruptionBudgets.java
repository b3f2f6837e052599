// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.List;
import net.statemesh.kube.embedded.crud.ObjectWriter;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.selector.LabelSelector;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.StoredObject;

/**
 * Checks evictions against PodDisruptionBudgets. Their controller computes the allowed disruptions, and evicting a pod
 * that is not exempt consumes one.
 */
public final class DisruptionBudgets {

    /** The limit of evictions that the controller has not processed yet. */
    static final int MAX_DISRUPTED = 2_000;

    private static final String ALLOWED = "disruptionsAllowed";

    private final ObjectWriter writer;
    private final ResourceType type;
    private final InstantSource clock;

    public DisruptionBudgets(ObjectWriter writer, ResourceType type, InstantSource clock) {
        this.writer = writer;
        this.type = type;
        this.clock = clock;
    }

    /**
     * Charges the pod's budget, if it has one, or throws if that forbids the eviction. Returns false, without charging,
     * if the pod is exempt because of its phase, deletion or unreadiness.
     */
    boolean take(StoredObject pod, boolean dryRun) {
        ObjectNode tree = pod.tree();
        if (Meta.deleting(tree)
                || List.of("Pending", "Succeeded", "Failed").contains(Json.text(tree, "status", "phase"))) {
            return false;
        }
        List<StoredObject> budgets = writer.store().list(type.id(), pod.key().namespace()).objects().stream()
                .filter(budget -> selects(budget.tree(), tree))
                .toList();
        if (budgets.isEmpty()) {
            return true;
        }
        if (budgets.size() > 1) {
            throw ApiException.of(
                    500,
                    "InternalError",
                    "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support: "
                            + budgets.stream()
                                    .map(budget -> budget.key().name())
                                    .toList());
        }
        if (!isReady(tree) && sparesUnready(budgets.getFirst().tree())) {
            return false;
        }
        if (dryRun) {
            taken(budgets.getFirst(), pod.key().name());
        } else {
            writer.update(
                    type,
                    budgets.getFirst().key(),
                    budget -> taken(budget, pod.key().name()));
        }
        return true;
    }

    private ObjectNode taken(StoredObject seen, String pod) {
        ObjectNode budget = seen.copy();
        ObjectNode status = Json.child(budget, "status");
        String named = "The disruption budget " + seen.key().name();
        if (status.path("observedGeneration").asLong()
                        < budget.at("/metadata/generation").asLong()
                || status.path("disruptedPods").size() >= MAX_DISRUPTED) {
            ApiException later = violated(named + " is still being processed by the server.");
            later.details().put("retryAfterSeconds", 1);
            throw later;
        }
        int allowed = status.path(ALLOWED).asInt();
        if (allowed <= 0) {
            throw violated(named + " needs " + status.path("desiredHealthy").asInt() + " healthy pods and has "
                    + status.path("currentHealthy").asInt() + " currently");
        }
        String now = Meta.time(clock.instant());
        Json.child(status.put(ALLOWED, allowed - 1), "disruptedPods").put(pod, now);
        for (JsonNode each : status.path("conditions")) {
            if (allowed == 1
                    && each instanceof ObjectNode condition
                    && condition.path("type").asText().equals("DisruptionAllowed")) {
                condition
                        .put("status", "False")
                        .put("reason", "InsufficientPods")
                        .put("lastTransitionTime", now);
            }
        }
        return budget;
    }

    /** An empty selector matches all pods, and an absent one matches none. */
    private static boolean selects(JsonNode budget, JsonNode pod) {
        JsonNode selector = budget.at("/spec/selector");
        return selector.isObject()
                && LabelSelector.parse(LabelSelector.text(selector)).matches(pod);
    }

    private static boolean isReady(JsonNode pod) {
        return pod.at("/status/conditions")
                .valueStream()
                .anyMatch(each -> each.path("type").asText().equals("Ready")
                        && each.path("status").asText().equals("True"));
    }

    private static boolean sparesUnready(JsonNode budget) {
        int desired = budget.at("/status/desiredHealthy").asInt();
        return Json.text(budget, "spec", "unhealthyPodEvictionPolicy").equals("AlwaysAllow")
                || (desired > 0 && budget.at("/status/currentHealthy").asInt() >= desired);
    }

    private static ApiException violated(String cause) {
        ApiException refusal = ApiException.of(
                429, "TooManyRequests", "Cannot evict pod as it would violate the pod's disruption budget.");
        refusal.details()
                .putArray("causes")
                .addObject()
                .put("reason", "DisruptionBudget")
                .put("message", cause);
        return refusal;
    }
}
