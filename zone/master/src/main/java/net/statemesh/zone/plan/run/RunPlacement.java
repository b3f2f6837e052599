// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.run;

import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTermBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.run.Run;
import net.statemesh.zone.plan.application.MountBlueprint;

/**
 * Decides where the pod of a run goes when it mounts volumes. A volume is attached to one node at a time, so the run
 * has to join the pod that already uses it.
 */
public sealed interface RunPlacement {
    /** How long a run waits for another user of its volume to be scheduled. One that takes longer may never be. */
    Duration SCHEDULING_WAIT = Duration.ofSeconds(10);

    /** No other pod uses its volumes on a reporting node, or is about to get a node. */
    record Anywhere() implements RunPlacement {}

    /** It must run on this node. */
    record OnNode(String node) implements RunPlacement {
        public PodSpec confine(PodSpec pod) {
            return MountBlueprint.confined(
                    pod,
                    List.of(new NodeSelectorTermBuilder()
                            .addToMatchFields(new NodeSelectorRequirement("metadata.name", "In", List.of(node)))
                            .build()));
        }
    }

    /** Another user of its volumes is about to get a node. */
    record Later() implements RunPlacement {}

    /** Places this pod, preferably beside a user that is not a run. {@code others} are the pods of its project. */
    static RunPlacement of(Pod run, List<Pod> others, Function<String, NodeLife> nodes, Instant now) {
        Set<String> claims = claims(run);
        List<Pod> users = others.stream()
                .filter(pod ->
                        !StatusConditions.isFinished(pod) && pod.getMetadata().getDeletionTimestamp() == null)
                .filter(pod -> !Collections.disjoint(claims, claims(pod)))
                .sorted(Comparator.comparing(Run::isPodOfOne))
                .toList();
        Optional<String> node = users.stream()
                .map(pod -> pod.getSpec().getNodeName())
                .filter(name -> name != null && nodes.apply(name).reports())
                .findFirst();
        if (node.isPresent()) {
            return new OnNode(node.get());
        }
        boolean beingScheduled = users.stream()
                .filter(pod -> pod.getSpec().getNodeName() == null)
                .anyMatch(pod -> now.isBefore(
                        Instant.parse(pod.getMetadata().getCreationTimestamp()).plus(SCHEDULING_WAIT)));
        return beingScheduled ? new Later() : new Anywhere();
    }

    /** The names of the PersistentVolumeClaims that tie a pod to one node. */
    static Set<String> claims(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
                .map(claim -> claim.getClaimName())
                .filter(claim -> !FileSystemNames.isSharedClaim(claim))
                .collect(Collectors.toSet());
    }
}
