// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.quota;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import net.statemesh.kube.embedded.crud.Admission;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.rules.Quantity;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectStore;
import org.jspecify.annotations.Nullable;

/** Applies LimitRange defaults and bounds to new pods, and bounds to new or resized claims. */
public final class LimitRanges implements Admission.Mutation, Admission.WriteStep {

    private static final String CONTAINER = "Container";
    private static final String REQUESTS = "requests";
    private static final String LIMITS = "limits";

    private final ObjectStore store;

    public LimitRanges(ObjectStore store) {
        this.store = store;
    }

    @Override
    public void mutate(ResourceCall call, ObjectNode pod) {
        if (!call.type().id().equals(QuotaNames.PODS)) {
            return;
        }
        List<String> set = new ArrayList<>();
        for (JsonNode limit : limits(call, CONTAINER)) {
            for (JsonNode each : Usage.containers(pod).toList()) {
                if (each instanceof ObjectNode container) {
                    fill(container, REQUESTS, limit.path("defaultRequest"), set);
                    fill(container, LIMITS, limit.path("default"), set);
                }
            }
        }
        if (!set.isEmpty()) {
            Json.child(Meta.of(pod), "annotations")
                    .put("kubernetes.io/limit-ranger", "LimitRanger plugin set: " + String.join("; ", set));
        }
    }

    @Override
    public ObjectNode admit(
            ResourceCall call, @Nullable ObjectNode before, ObjectNode tree, Supplier<ObjectNode> rest) {
        List<String> wrong = new ArrayList<>();
        if (call.type().id().equals(QuotaNames.PODS) && before == null) {
            limits(call, CONTAINER)
                    .forEach(limit -> Usage.containers(tree)
                            .forEach(container -> check(limit, container.path("resources"), wrong)));
            limits(call, "Pod").forEach(limit -> check(limit, ofPod(tree), wrong));
        }
        // A claim that predates the LimitRange is checked only when its size changes.
        if (call.type().id().equals(QuotaNames.CLAIMS)
                && (before == null || !before.at("/spec/resources").equals(tree.at("/spec/resources")))) {
            limits(call, "PersistentVolumeClaim").forEach(limit -> check(limit, tree.at("/spec/resources"), wrong));
        }
        if (!wrong.isEmpty()) {
            throw ApiException.forbidden(
                    "", call.type().plural(), Meta.name(tree), wrong.size() == 1 ? wrong.getFirst() : wrong.toString());
        }
        return rest.get();
    }

    private List<JsonNode> limits(ResourceCall call, String type) {
        return store.list("limitranges", call.namespace()).objects().stream()
                .flatMap(range -> range.tree().at("/spec/limits").valueStream())
                .filter(limit -> limit.path("type").asText().equals(type))
                .toList();
    }

    private static void fill(ObjectNode container, String kind, JsonNode defaults, List<String> set) {
        defaults.properties().forEach(each -> {
            if (Json.child(Json.child(container, "resources"), kind).putIfAbsent(each.getKey(), each.getValue())
                    == null) {
                set.add(each.getKey() + (kind.equals(LIMITS) ? " limit" : " request") + " for container "
                        + container.path("name").asText());
            }
        });
    }

    /** Sums a pod's resources. A pod has a limit only if every container has one. */
    private static JsonNode ofPod(JsonNode pod) {
        ObjectNode resources = Json.object();
        for (String kind : List.of(REQUESTS, LIMITS)) {
            Usage.containers(pod)
                    .flatMap(container -> container
                            .path("resources")
                            .path(kind)
                            .propertyStream()
                            .map(Map.Entry::getKey))
                    .filter(name -> kind.equals(REQUESTS)
                            || Usage.containers(pod)
                                    .allMatch(container ->
                                            container.at("/resources/limits").has(name)))
                    .forEach(name -> Json.child(resources, kind)
                            .put(name, QuotaNames.text(name, Usage.sum(pod.path("spec"), kind, name))));
        }
        return resources;
    }

    private static void check(JsonNode limit, JsonNode resources, List<String> wrong) {
        String type = limit.path("type").asText();
        // Claims have only requests.
        String upper = type.equals("PersistentVolumeClaim") ? REQUESTS : LIMITS;
        limit.path("min")
                .properties()
                .forEach(min -> bound("minimum", min, type, resources, REQUESTS).ifPresent(wrong::add));
        limit.path("max")
                .properties()
                .forEach(max -> bound("maximum", max, type, resources, upper).ifPresent(wrong::add));
        limit.path("maxLimitRequestRatio").properties().forEach(ratio -> {
            String request = Json.text(resources, REQUESTS, ratio.getKey());
            String most = Json.text(resources, LIMITS, ratio.getKey());
            BigInteger allowed = Quantity.milli(request)
                    .multiply(Quantity.milli(ratio.getValue().asText()))
                    .divide(BigInteger.valueOf(1000));
            if (Quantity.milli(most).signum() == 0 || Quantity.milli(most).compareTo(allowed) > 0) {
                wrong.add(ratio.getKey() + " max limit to request ratio per " + type + " is "
                        + ratio.getValue().asText() + ", but limit is " + (most.isEmpty() ? "not specified" : most)
                        + " and request is " + (request.isEmpty() ? "not specified" : request));
            }
        });
    }

    /** Checking one of request and limit is enough, because validation ensures that no request exceeds its limit. */
    private static Optional<String> bound(
            String word, Map.Entry<String, JsonNode> bound, String type, JsonNode resources, String kind) {
        String amount = Json.text(resources, kind, bound.getKey());
        String rule = word + " " + bound.getKey() + " usage per " + type + " is "
                + bound.getValue().asText();
        String one = kind.equals(LIMITS) ? "limit" : "request";
        if (amount.isEmpty()) {
            return Optional.of(rule + ".  No " + one + " is specified");
        }
        int order =
                Quantity.milli(amount).compareTo(Quantity.milli(bound.getValue().asText()));
        return (word.equals("minimum") ? order < 0 : order > 0)
                ? Optional.of(rule + ", but " + one + " is " + amount)
                : Optional.empty();
    }
}
