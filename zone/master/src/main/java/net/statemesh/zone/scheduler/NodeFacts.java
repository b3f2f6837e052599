// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.ContainerImage;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Taint;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.Gpus;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.Domain;
import net.statemesh.api.node.NodeIsolation;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.node.NodeUse;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.RuntimeFeature;
import net.statemesh.api.node.Seat;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.price.PriceList;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a node that do not depend on its pods.
 *
 * @param pressures the scarce resources: {@code memory}, {@code disk} or {@code process ids}
 * @param cordonedBy who cordoned it, or empty if unknown
 * @param soleProject the only project that a node without policy enforcement serves, or empty
 * @param discount how far its prices are below the zone's cap, from 0 to 1
 */
public record NodeFacts(
        String name,
        Map<String, String> labels,
        boolean ready,
        Set<String> pressures,
        boolean cordoned,
        String cordonedBy,
        List<Taint> taints,
        Resources allocatable,
        Set<String> images,
        Seat seat,
        String soleProject,
        double discount,
        Set<RuntimeFeature> runtime,
        OperatorSettings operator,
        Assessment assessment) {
    /** The pressure conditions and their display names. */
    private static final Map<String, String> PRESSURES =
            Map.of("MemoryPressure", "memory", "DiskPressure", "disk", "PIDPressure", "process ids");

    public NodeFacts(
            String name,
            Map<String, String> labels,
            boolean ready,
            Set<String> pressures,
            boolean cordoned,
            String cordonedBy,
            List<Taint> taints,
            Resources allocatable,
            Set<String> images,
            Seat seat,
            String soleProject,
            double discount,
            Set<RuntimeFeature> runtime,
            OperatorSettings operator) {
        this(
                name,
                labels,
                ready,
                pressures,
                cordoned,
                cordonedBy,
                taints,
                allocatable,
                images,
                seat,
                soleProject,
                discount,
                runtime,
                operator,
                Assessment.NONE);
    }

    public NodeFacts(
            String name,
            Map<String, String> labels,
            boolean ready,
            Set<String> pressures,
            boolean cordoned,
            String cordonedBy,
            List<Taint> taints,
            Resources allocatable,
            Set<String> images,
            Seat seat,
            String soleProject,
            double discount,
            boolean userNamespaces) {
        this(
                name,
                labels,
                ready,
                pressures,
                cordoned,
                cordonedBy,
                taints,
                allocatable,
                images,
                seat,
                soleProject,
                discount,
                userNamespaces ? Set.of(RuntimeFeature.USER_NAMESPACES) : Set.of(),
                OperatorSettings.NONE);
    }

    public NodeFacts(
            String name,
            Map<String, String> labels,
            boolean ready,
            Set<String> pressures,
            boolean cordoned,
            String cordonedBy,
            List<Taint> taints,
            Resources allocatable,
            Set<String> images,
            Seat seat,
            String soleProject) {
        this(
                name,
                labels,
                ready,
                pressures,
                cordoned,
                cordonedBy,
                taints,
                allocatable,
                images,
                seat,
                soleProject,
                0,
                false);
    }

    public NodeFacts(
            String name,
            Map<String, String> labels,
            boolean ready,
            Set<String> pressures,
            boolean cordoned,
            String cordonedBy,
            List<Taint> taints,
            Resources allocatable,
            Set<String> images,
            Seat seat) {
        this(name, labels, ready, pressures, cordoned, cordonedBy, taints, allocatable, images, seat, "");
    }

    public NodeFacts(
            String name,
            Map<String, String> labels,
            boolean ready,
            Set<String> pressures,
            boolean cordoned,
            String cordonedBy,
            List<Taint> taints,
            Resources allocatable,
            Set<String> images) {
        this(name, labels, ready, pressures, cordoned, cordonedBy, taints, allocatable, images, Seat.WITHOUT_ELECTIONS);
    }

    /** Returns the facts of a node that is not in the API. */
    static NodeFacts unknown(String name) {
        return new NodeFacts(name, Map.of(), false, Set.of(), false, "", List.of(), Resources.NONE, Set.of());
    }

    static NodeFacts of(Node node) {
        return of(node, Seat.WITHOUT_ELECTIONS);
    }

    static NodeFacts of(Node node, Seat seat) {
        return of(node, seat, false, PriceList.NONE);
    }

    static NodeFacts of(Node node, Seat seat, boolean allowUnisolated, PriceList prices) {
        return of(node, seat, allowUnisolated, prices, OperatorSettings.NONE, Assessment.NONE);
    }

    static NodeFacts of(
            Node node,
            Seat seat,
            boolean allowUnisolated,
            PriceList prices,
            OperatorSettings operator,
            Assessment assessment) {
        NodeStatus status = Objects.requireNonNullElseGet(node.getStatus(), NodeStatus::new);
        NodeSpec spec = Objects.requireNonNullElseGet(node.getSpec(), NodeSpec::new);
        NodeUse use = NodeUse.of(node);
        Map<String, String> labels = Map.copyOf(ObjectMetadata.labels(node));
        return new NodeFacts(
                node.getMetadata().getName(),
                labels,
                NodeLife.of(node) == NodeLife.READY,
                pressures(status),
                !use.isOpen(),
                use.cordonedBy(),
                List.copyOf(spec.getTaints()),
                TrustTier.of(node) == TrustTier.VOUCHED ? allocatable(status) : assessment.usable(allocatable(status)),
                images(status),
                seat,
                !allowUnisolated && NodeIsolation.isMissing(node) ? NodeIsolation.soleProject(node) : "",
                Discount.of(node, prices),
                RuntimeFeature.offeredBy(node),
                operator,
                assessment);
    }

    NodeFacts inGroup(String group) {
        return new NodeFacts(
                name,
                labels,
                ready,
                pressures,
                cordoned,
                cordonedBy,
                taints,
                allocatable,
                images,
                seat,
                soleProject,
                discount,
                runtime,
                operator,
                assessment.inGroup(group));
    }

    TrustTier tier() {
        return labels.containsKey(TrustTier.LABEL) ? TrustTier.ofNodeLabels(labels) : TrustTier.VOUCHED;
    }

    /** Returns the node's value for this domain, or null if it lacks the label. Related nodes have one operator. */
    @Nullable
    String domain(Domain kind) {
        if (kind == Domain.OPERATOR && !assessment.group().isEmpty()) {
            // No label value has a space.
            return "related to " + assessment.group();
        }
        return kind == Domain.NODE ? name : labels.get(kind.label());
    }

    public boolean userNamespaces() {
        return runtime.contains(RuntimeFeature.USER_NAMESPACES);
    }

    private static Set<String> pressures(NodeStatus status) {
        return status.getConditions().stream()
                .filter(condition -> "True".equals(condition.getStatus()))
                .map(condition -> PRESSURES.get(condition.getType()))
                .filter(Objects::nonNull)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Resources allocatable(NodeStatus status) {
        Map<String, Quantity> amounts = status.getAllocatable() == null ? Map.of() : status.getAllocatable();
        return new Resources(
                Quantities.cpuMillis(amounts.get("cpu")),
                Quantities.bytes(amounts.get("memory")),
                Quantities.count(amounts.get("pods")),
                Quantities.count(amounts.get(Gpus.RESOURCE)));
    }

    private static Set<String> images(NodeStatus status) {
        return status.getImages().stream()
                .map(ContainerImage::getNames)
                .flatMap(List::stream)
                .collect(Collectors.toUnmodifiableSet());
    }
}
