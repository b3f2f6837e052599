// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.Optional;
import net.statemesh.kube.embedded.crud.Admission;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;

/** Sets a pod's priority from its PriorityClass or the default class. */
public final class PodPriority implements Admission.Mutation {

    private static final String CLASSES = "priorityclasses.scheduling.k8s.io";
    private static final String POLICY = "preemptionPolicy";

    private final ObjectStore store;

    public PodPriority(ObjectStore store) {
        this.store = store;
    }

    @Override
    public void mutate(ResourceCall call, ObjectNode pod) {
        if (!call.type().id().equals("pods")) {
            return;
        }
        ObjectNode spec = Json.child(pod, "spec");
        Optional<ObjectNode> found =
                priorityClass(pod, spec.path("priorityClassName").asText(""));
        int value = found.map(each -> each.path("value").asInt()).orElse(0);
        if (spec.path("priority").asInt(value) != value) {
            throw ApiException.forbidden(
                    "",
                    "pods",
                    Meta.name(pod),
                    "spec.priority is " + spec.path("priority") + ", but its PriorityClass gives " + value
                            + "; leave it out, and name a class in spec.priorityClassName");
        }
        found.ifPresent(each -> spec.put("priorityClassName", Meta.name(each))
                .put("priority", value)
                .put(POLICY, each.path(POLICY).asText("PreemptLowerPriority")));
    }

    private Optional<ObjectNode> priorityClass(JsonNode pod, String name) {
        if (name.isEmpty()) {
            return store.list(CLASSES, "").objects().stream()
                    .map(StoredObject::tree)
                    .filter(each -> each.path("globalDefault").asBoolean())
                    .min(Comparator.comparingInt(each -> each.path("value").asInt()));
        }
        StoredObject named = store.get(new ObjectKey(CLASSES, "", name));
        if (named == null) {
            throw ApiException.forbidden(
                    "", "pods", Meta.name(pod), "no PriorityClass with name " + name + " was found");
        }
        return Optional.of(named.tree());
    }
}
