// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.pod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import net.statemesh.kube.embedded.crud.ObjectWriter;
import net.statemesh.kube.embedded.crud.ResourceService;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.request.Body;
import net.statemesh.kube.embedded.request.ResourceCall;

/** Serves {@code pods/NAME/eviction}. */
public final class Eviction implements ResourceService.Subresource {

    private final ResourceService.Deletion deletion;

    /** Creates a handler that ignores PodDisruptionBudgets. */
    public Eviction(ResourceService.Deletion deletion) {
        this.deletion = deletion;
    }

    public Eviction(
            ObjectWriter writer, DisruptionBudgets budgets, ResourceService.Deletion deletion, InstantSource clock) {
        this(new BudgetedDeletion(writer, budgets, deletion, clock));
    }

    @Override
    public void serve(ResourceCall call) {
        deletion.delete(call, Body.object(call.http()).path("deleteOptions"));
        ObjectNode done = Json.object().put("kind", "Status").put("apiVersion", "v1");
        done.putObject("metadata");
        call.exchange().json(201, done.put("status", "Success").put("code", 201));
    }
}
