// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.api.Reason;
import net.statemesh.node.container.Requests;

/**
 * Decides whether a pod that is bound to this node can run here, by the kubelet's rules. A pod whose status has a start
 * time gets only the checks of {@link Refusal}, so it survives agent restarts and changes to the node's labels or
 * capacity.
 */
final class Admission {
    private static final String PODS = "pods";

    private final NodeServices node;

    Admission(NodeServices node) {
        this.node = node;
    }

    /**
     * Returns why the pod is rejected, and records an Event for a new pod. It reserves nothing, so pods must be
     * admitted one at a time.
     *
     * @param others the pods that already hold resources on the node
     */
    Optional<Refusal> refusal(Pod pod, Collection<Pod> others) {
        if (hasBegun(pod)) {
            return Refusal.of(pod);
        }
        Optional<Refusal> refusal = Refusal.of(pod)
                .or(() -> FieldTable.refusal(pod.getSpec()))
                .or(() -> node.network().refusal(pod).map(why -> new Refusal(Reason.ISOLATION_UNAVAILABLE, why)))
                .or(() -> selectorMismatch(pod))
                .or(() -> capacityRefusal(pod, others, node.capacity()));
        refusal.ifPresent(r -> node.events().warning(pod, r.reason(), r.message()));
        return refusal;
    }

    private static boolean hasBegun(Pod pod) {
        PodStatus status = pod.getStatus();
        return status != null && status.getStartTime() != null;
    }

    private Optional<Refusal> selectorMismatch(Pod pod) {
        if (!NodeSelection.isConstrained(pod.getSpec())) {
            return Optional.empty();
        }
        try {
            String name = pod.getSpec().getNodeName();
            return NodeSelection.allows(pod.getSpec(), name, node.api().nodeLabels())
                    ? Optional.empty()
                    : Optional.of(new Refusal(
                            "NodeAffinity",
                            "the node " + name + " does not have the labels that spec.nodeSelector and"
                                    + " spec.affinity.nodeAffinity require."));
        } catch (KubernetesClientException e) {
            // The scheduler has already checked the labels.
            return Optional.empty();
        }
    }

    /** Rejects the pod for the first resource that the node lacks. */
    static Optional<Refusal> capacityRefusal(Pod pod, Collection<Pod> others, Map<String, Quantity> capacity) {
        Map<String, BigDecimal> wanted = new TreeMap<>(Requests.of(pod.getSpec()));
        wanted.put(PODS, BigDecimal.ONE);
        return wanted.entrySet().stream()
                .filter(each -> each.getValue().signum() > 0)
                .flatMap(each -> lack(each.getKey(), each.getValue(), others, capacity).stream())
                .findFirst();
    }

    private static Optional<Refusal> lack(
            String resource, BigDecimal wanted, Collection<Pod> others, Map<String, Quantity> capacity) {
        BigDecimal all = capacity.getOrDefault(resource, new Quantity("0")).getNumericalAmount();
        BigDecimal taken = others.stream()
                .map(other -> resource.equals(PODS)
                        ? BigDecimal.ONE
                        : Requests.of(other.getSpec()).getOrDefault(resource, BigDecimal.ZERO))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        return taken.add(wanted).compareTo(all) <= 0
                ? Optional.empty()
                : Optional.of(new Refusal(
                        "OutOf" + resource,
                        "the node does not have enough " + resource + ": the pod requests " + plain(wanted) + ", "
                                + plain(taken) + " of " + plain(all) + " are in use."));
    }

    private static String plain(BigDecimal amount) {
        return amount.signum() == 0 ? "0" : amount.stripTrailingZeros().toPlainString();
    }
}
