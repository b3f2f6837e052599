// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.node.Seat;
import net.statemesh.api.node.TrustTier;
import org.jspecify.annotations.Nullable;

/** The filters that decide whether a node accepts pods at all. */
final class NodeFilters {
    private static final Set<String> KEEP_OFF = Set.of("NoSchedule", "NoExecute");

    /** Kubernetes' taint for a cordoned node, which DaemonSet pods tolerate. */
    private static final Taint CORDON = new Taint("NoSchedule", "node.kubernetes.io/unschedulable", null, null);

    private NodeFilters() {}

    static @Nullable String ready(Demands pod, NodeFacts node) {
        return node.ready() ? null : "not ready";
    }

    /** Rejects a node that the chain's election excludes. */
    static @Nullable String elected(Demands pod, NodeFacts node) {
        Seat.State state = node.seat().state();
        return state.takesWork() ? null : state.words();
    }

    static @Nullable String proven(Demands pod, NodeFacts node) {
        if (node.tier() == TrustTier.VOUCHED) {
            return null;
        }
        if (node.assessment().failing()) {
            return "failing capacity challenges";
        }
        return node.assessment().provenCpuMillis() > 0 ? null : "lack proven capacity";
    }

    static @Nullable String withoutPressure(Demands pod, NodeFacts node) {
        return node.pressures().isEmpty()
                ? null
                : "short of " + node.pressures().stream().sorted().collect(Collectors.joining(" and "));
    }

    static @Nullable String notCordoned(Demands pod, NodeFacts node) {
        if (!node.cordoned() || isTolerated(pod, CORDON)) {
            return null;
        }
        return node.cordonedBy().isEmpty() ? "cordoned" : "cordoned by " + node.cordonedBy();
    }

    static @Nullable String acceptedByOperator(Demands pod, NodeFacts node) {
        return node.operator()
                .refusal(pod.traits())
                .or(node.operator()::closure)
                .orElse(null);
    }

    static @Nullable String tolerated(Demands pod, NodeFacts node) {
        for (Taint taint : node.taints()) {
            // The filter Trust decides about unvouched nodes.
            boolean marksTier = TrustTier.TAINT.equals(taint.getKey()) && node.tier() != TrustTier.VOUCHED;
            if (!marksTier && KEEP_OFF.contains(taint.getEffect()) && !isTolerated(pod, taint)) {
                return "tainted " + taint.getKey() + ":" + taint.getEffect();
            }
        }
        return null;
    }

    /** Returns whether an untolerated NoExecute taint evicts the pod. */
    static boolean expels(Demands pod, NodeFacts node) {
        return node.taints().stream()
                .anyMatch(taint -> "NoExecute".equals(taint.getEffect()) && !isTolerated(pod, taint));
    }

    private static boolean isTolerated(Demands pod, Taint taint) {
        return pod.tolerations().stream().anyMatch(toleration -> tolerates(toleration, taint));
    }

    /** As in Kubernetes, an empty key with Exists matches all keys, and an empty effect all effects. */
    private static boolean tolerates(Toleration toleration, Taint taint) {
        boolean effect =
                isEmpty(toleration.getEffect()) || toleration.getEffect().equals(taint.getEffect());
        boolean key = isEmpty(toleration.getKey()) || toleration.getKey().equals(taint.getKey());
        boolean value = "Exists".equals(toleration.getOperator())
                || (!isEmpty(toleration.getKey())
                        && Objects.equals(
                                Objects.requireNonNullElse(toleration.getValue(), ""),
                                Objects.requireNonNullElse(taint.getValue(), "")));
        return effect && key && value;
    }

    private static boolean isEmpty(@Nullable String text) {
        return text == null || text.isEmpty();
    }
}
