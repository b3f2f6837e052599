// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Placement;
import net.statemesh.api.application.Priority;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.project.Profile;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.zone.plan.application.Allowance;
import net.statemesh.zone.plan.workload.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * A pending pod's resources and placement rules.
 *
 * @param key {@code namespace/name}
 * @param application {@code namespace/name} of its application or controller
 * @param priority higher values go first
 * @param copiesOn the node of each replica of its volumes
 */
public record PodRequest(
        String uid,
        String key,
        Demands demands,
        String application,
        Resources resources,
        int priority,
        Policy policy,
        List<String> images,
        List<SpreadRule> spread,
        List<NeighbourRule> near,
        List<NeighbourRule> apart,
        @Nullable Gang gang,
        List<String> copiesOn,
        Map<String, String> labels) {
    private static final long MILLIS_PER_SECOND = 1000;

    public PodRequest(
            String uid,
            String key,
            Demands demands,
            String application,
            Resources resources,
            int priority,
            Policy policy,
            List<String> images,
            List<SpreadRule> spread,
            List<NeighbourRule> near,
            List<NeighbourRule> apart,
            @Nullable Gang gang,
            List<String> copiesOn) {
        this(
                uid,
                key,
                demands,
                application,
                resources,
                priority,
                policy,
                images,
                spread,
                near,
                apart,
                gang,
                copiesOn,
                Map.of());
    }

    public PodRequest(
            String uid,
            String key,
            Demands demands,
            String application,
            Resources resources,
            int priority,
            Policy policy,
            List<String> images,
            List<SpreadRule> spread,
            List<NeighbourRule> near,
            List<NeighbourRule> apart,
            @Nullable Gang gang) {
        this(uid, key, demands, application, resources, priority, policy, images, spread, near, apart, gang, List.of());
    }

    public static PodRequest of(Pod pod, Profile profile) {
        return of(pod, profile, TrustTier.VOUCHED);
    }

    public static PodRequest of(Pod pod, Profile profile, TrustTier ofProject) {
        PlacementRules rules = PlacementRules.of(pod);
        return new PodRequest(
                pod.getMetadata().getUid(),
                pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName(),
                rules.demands(profile, ofProject),
                application(pod),
                reserved(pod),
                priority(pod),
                Policy.of(profile),
                pod.getSpec().getContainers().stream()
                        .map(container -> Objects.requireNonNullElse(container.getImage(), ""))
                        .toList(),
                rules.spread(),
                rules.near(),
                rules.apart(),
                gang(pod),
                Stream.ofNullable(ObjectMetadata.annotations(pod).get(VolumeNames.COPIES_ON))
                        .flatMap(nodes -> Stream.of(nodes.split(",")))
                        .toList(),
                ObjectMetadata.labels(pod));
    }

    static Resources reserved(Pod pod) {
        return new Resources(Allowance.cpuMillis(pod), Allowance.memoryBytes(pod), 1, Allowance.gpus(pod));
    }

    /** Returns the key shared by all pods of one application or controller. */
    static String application(Pod pod) {
        String application = ObjectMetadata.labels(pod).get(Labels.APPLICATION);
        return pod.getMetadata().getNamespace() + "/"
                + (application != null
                        ? application
                        : Metadata.controller(pod)
                                .map(owner -> owner.getKind() + "/" + owner.getName())
                                .orElse(pod.getMetadata().getName()));
    }

    /** Returns the priority from the pod's label or else its spec, capped at its project's highest priority. */
    public static int priority(Pod pod) {
        int own = Priority.ofLabel(ObjectMetadata.labels(pod).getOrDefault(Labels.PRIORITY, ""))
                .map(Priority::value)
                .orElseGet(() -> Objects.requireNonNullElse(pod.getSpec().getPriority(), 0));
        return Priority.ofLabel(ObjectMetadata.annotations(pod).getOrDefault(Annotations.HIGHEST_PRIORITY, ""))
                .map(highest -> Math.min(own, highest.value()))
                .orElse(own);
    }

    private static @Nullable Gang gang(Pod pod) {
        long size = WholeNumber.of(ObjectMetadata.annotations(pod).get(Annotations.GANG_SIZE));
        long timeout = WholeNumber.of(ObjectMetadata.annotations(pod).get(Annotations.GANG_TIMEOUT_SECONDS));
        return size == 0
                ? null
                : new Gang(
                        Math.clamp(size, 1, ApplicationSpec.MAX_REPLICAS),
                        MILLIS_PER_SECOND * Math.clamp(timeout, 1, Placement.Gang.MAX_TIMEOUT_SECONDS));
    }
}
