// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.Optional;
import net.statemesh.kube.embedded.crud.ObjectWriter;
import net.statemesh.kube.embedded.crud.ResourceService;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.store.StoredObject;

/**
 * Evicts a pod if its PodDisruptionBudget allows it. The budget is charged first, and is not refunded here if the
 * deletion fails.
 */
final class BudgetedDeletion implements ResourceService.Deletion {

    private static final int MAX_ATTEMPTS = 10;

    private static final String CONDITION = "DisruptionTarget";

    private final ObjectWriter writer;
    private final DisruptionBudgets budgets;
    private final ResourceService.Deletion deletion;
    private final InstantSource clock;

    BudgetedDeletion(
            ObjectWriter writer, DisruptionBudgets budgets, ResourceService.Deletion deletion, InstantSource clock) {
        this.writer = writer;
        this.budgets = budgets;
        this.deletion = deletion;
        this.clock = clock;
    }

    @Override
    public void delete(ResourceCall call, JsonNode asked) {
        ObjectNode options = asked instanceof ObjectNode given ? given.deepCopy() : Json.object();
        // Do a dry run first, so that a deletion that would fail does not consume the budget.
        ObjectNode trial = options.deepCopy();
        trial.putArray("dryRun").add("All");
        deletion.delete(call, trial);
        if (call.dryRun() || !options.path("dryRun").isEmpty()) {
            budgets.take(call.existing(writer.store()), true);
        } else {
            options.putObject("preconditions")
                    .put("uid", Meta.uid(chargeAndMark(call).tree()));
            deletion.delete(call, options);
        }
    }

    /**
     * Charges the budget and marks the pod. An uncharged pod that changed meanwhile is checked again, since it may have
     * become ready.
     */
    private StoredObject chargeAndMark(ResourceCall call) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            StoredObject pod = call.existing(writer.store());
            boolean isPaid = budgets.take(pod, false);
            Optional<StoredObject> marked = isPaid
                    ? Optional.of(writer.update(call.type(), call.key(), now -> marked(call, now, pod)))
                    : writer.replace(pod, marked(call, pod, pod));
            if (marked.isPresent()) {
                return marked.get();
            }
        }
        throw call.modified(call.path().name());
    }

    /** Adds the DisruptionTarget condition, by which Jobs tell an eviction from a failure. */
    private ObjectNode marked(ResourceCall call, StoredObject now, StoredObject judged) {
        if (!Meta.uid(now.head()).equals(Meta.uid(judged.head()))) {
            throw call.modified(call.path().name());
        }
        ObjectNode pod = now.copy();
        if (!Meta.deleting(pod)) {
            ArrayNode conditions = Json.child(pod, "status").withArrayProperty("conditions");
            conditions.removeIf(each -> each.path("type").asText().equals(CONDITION));
            conditions
                    .addObject()
                    .put("type", CONDITION)
                    .put("status", "True")
                    .put("reason", "EvictionByEvictionAPI")
                    .put("message", "Eviction API: evicting, as " + call.user().name() + " asked")
                    .put("lastTransitionTime", Meta.time(clock.instant()));
        }
        return pod;
    }
}
