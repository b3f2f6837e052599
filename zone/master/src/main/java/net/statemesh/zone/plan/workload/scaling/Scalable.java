// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.scaling;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ReplicationController;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.Labels;
import net.statemesh.api.application.Application;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Stock;
import org.jspecify.annotations.Nullable;

/** An object with a replica count and a pod selector. */
public record Scalable(HasMetadata object, int replicas, LabelSelector selector) {
    /** The supported kinds, for messages. */
    public static final String KINDS = "Deployment, StatefulSet, ReplicaSet, ReplicationController or Application";

    /** Returns empty if the object is missing or its kind is unsupported. */
    public static Optional<Scalable> find(Stock stock, String kind, String namespace, String name) {
        return switch (kind) {
            case "Deployment" ->
                stock.find(Deployment.class, namespace, name)
                        .map(found -> of(
                                found,
                                found.getSpec().getReplicas(),
                                found.getSpec().getSelector()));
            case "StatefulSet" ->
                stock.find(StatefulSet.class, namespace, name)
                        .map(found -> of(
                                found,
                                found.getSpec().getReplicas(),
                                found.getSpec().getSelector()));
            case "ReplicaSet" ->
                stock.find(ReplicaSet.class, namespace, name)
                        .map(found -> of(
                                found,
                                found.getSpec().getReplicas(),
                                found.getSpec().getSelector()));
            case "ReplicationController" ->
                stock.find(ReplicationController.class, namespace, name)
                        .map(found -> of(
                                found,
                                found.getSpec().getReplicas(),
                                new LabelSelector(List.of(), found.getSpec().getSelector())));
            case "Application" ->
                stock.find(Application.class, namespace, name)
                        .filter(found -> found.getSpec() != null)
                        .map(found -> of(
                                found,
                                found.getSpec().stopped() ? 0 : found.getSpec().replicas(),
                                new LabelSelector(List.of(), Map.of(Labels.APPLICATION, name))));
            default -> Optional.empty();
        };
    }

    /** Returns the top-level scalable owner of a pod or ReplicaSet. */
    static Optional<Scalable> above(HasMetadata object, Stock stock) {
        return controllerOf(object, stock)
                .map(direct -> controllerOf(direct.object(), stock)
                        .filter(top -> top.object() instanceof Deployment)
                        .orElse(direct));
    }

    private static Optional<Scalable> controllerOf(HasMetadata object, Stock stock) {
        return Metadata.controller(object)
                .flatMap(owner -> find(
                                stock, owner.getKind(), object.getMetadata().getNamespace(), owner.getName())
                        .filter(found -> owner.getUid().equals(Metadata.uid(found.object()))));
    }

    private static Scalable of(HasMetadata object, @Nullable Integer replicas, LabelSelector selector) {
        return new Scalable(object, Counts.of(replicas), selector);
    }
}
