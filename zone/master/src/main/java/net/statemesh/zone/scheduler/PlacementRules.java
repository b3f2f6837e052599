// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.application.Domain;
import net.statemesh.api.node.PodTraits;
import net.statemesh.api.node.RuntimeFeature;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.project.Profile;
import org.jspecify.annotations.Nullable;

/**
 * Parses a pod's affinity and topology spread. It supports required node affinity, and pod rules within one namespace
 * and over a {@link Domain}. A spread rule must select the pod itself, with {@code minDomains} 1. Any other required
 * rule makes the pod unschedulable, and any other preferred rule is ignored.
 */
final class PlacementRules {
    private final Pod pod;
    private final List<SpreadRule> spread = new ArrayList<>();
    private final List<NeighbourRule> near = new ArrayList<>();
    private final List<NeighbourRule> apart = new ArrayList<>();
    private final List<String> unknown = new ArrayList<>();

    private PlacementRules(Pod pod) {
        this.pod = pod;
    }

    static PlacementRules of(Pod pod) {
        PlacementRules rules = new PlacementRules(pod);
        pod.getSpec().getTopologySpreadConstraints().forEach(rules::spread);
        if (pod.getSpec().getAffinity() != null) {
            rules.affinity(pod.getSpec());
        }
        return rules;
    }

    Demands demands(Profile profile, TrustTier ofProject) {
        PodSpec spec = pod.getSpec();
        return new Demands(
                pod.getMetadata().getNamespace(),
                profile,
                Objects.requireNonNullElse(spec.getNodeSelector(), Map.of()),
                terms(spec),
                Objects.requireNonNullElse(spec.getTolerations(), List.of()),
                List.copyOf(unknown),
                RuntimeFeature.neededBy(pod),
                PodTraits.of(pod),
                PodTrust.required(pod, ofProject));
    }

    List<SpreadRule> spread() {
        return List.copyOf(spread);
    }

    List<NeighbourRule> near() {
        return List.copyOf(near);
    }

    List<NeighbourRule> apart() {
        return List.copyOf(apart);
    }

    private void spread(TopologySpreadConstraint constraint) {
        boolean required = !"ScheduleAnyway".equals(constraint.getWhenUnsatisfiable());
        Optional<Domain> domain = Domain.ofLabel(constraint.getTopologyKey());
        boolean own = application(constraint.getLabelSelector())
                .filter(PodRequest.application(pod)::equals)
                .isPresent();
        Optional<Selection> selection = selection(
                        constraint.getLabelSelector(), constraint.getMatchLabelKeys(), List.of())
                .filter(found -> found.has(PodRequest.application(pod), ObjectMetadata.labels(pod)));
        if (domain.isPresent()
                && (own || selection.isPresent())
                && Objects.requireNonNullElse(constraint.getMinDomains(), 1) == 1) {
            int maxSkew = Math.max(1, Objects.requireNonNullElse(constraint.getMaxSkew(), 1));
            spread.add(new SpreadRule(domain.get(), maxSkew, required, own ? null : selection.orElseThrow()));
        } else if (required) {
            unknown.add("topology spread over " + constraint.getTopologyKey());
        }
    }

    private void affinity(PodSpec spec) {
        if (spec.getAffinity().getPodAffinity() != null) {
            neighbours(
                    spec.getAffinity().getPodAffinity().getRequiredDuringSchedulingIgnoredDuringExecution(),
                    spec.getAffinity().getPodAffinity().getPreferredDuringSchedulingIgnoredDuringExecution(),
                    near);
        }
        if (spec.getAffinity().getPodAntiAffinity() != null) {
            neighbours(
                    spec.getAffinity().getPodAntiAffinity().getRequiredDuringSchedulingIgnoredDuringExecution(),
                    spec.getAffinity().getPodAntiAffinity().getPreferredDuringSchedulingIgnoredDuringExecution(),
                    apart);
        }
    }

    private void neighbours(
            List<PodAffinityTerm> required, List<WeightedPodAffinityTerm> preferred, List<NeighbourRule> rules) {
        for (PodAffinityTerm term : required) {
            rule(term, true)
                    .ifPresentOrElse(
                            rules::add,
                            () -> unknown.add("pod affinity over " + term.getTopologyKey()
                                    + " with this selector and these namespaces"));
        }
        preferred.forEach(weighted -> rule(weighted.getPodAffinityTerm(), false).ifPresent(rules::add));
    }

    private Optional<NeighbourRule> rule(PodAffinityTerm term, boolean required) {
        boolean here = term.getNamespaceSelector() == null
                && (term.getNamespaces().isEmpty()
                        || term.getNamespaces().equals(List.of(pod.getMetadata().getNamespace())));
        return Domain.ofLabel(term.getTopologyKey())
                .filter(_ -> here)
                .flatMap(domain -> application(term.getLabelSelector())
                        .map(application -> new NeighbourRule(application, domain, required))
                        .or(() -> selection(
                                        term.getLabelSelector(), term.getMatchLabelKeys(), term.getMismatchLabelKeys())
                                .map(selection -> new NeighbourRule(selection.name(), domain, required, selection))));
    }

    /** Builds a selection. {@code same} is matchLabelKeys, and {@code other} is mismatchLabelKeys. */
    private Optional<Selection> selection(@Nullable LabelSelector selector, List<String> same, List<String> other) {
        return Optional.ofNullable(selector)
                .map(given -> new Selection(
                        pod.getMetadata().getNamespace(),
                        given.edit()
                                .addAllToMatchExpressions(compared(same, "In"))
                                .addAllToMatchExpressions(compared(other, "NotIn"))
                                .build()));
    }

    private List<LabelSelectorRequirement> compared(List<String> keys, String operator) {
        return keys.stream()
                .flatMap(key -> Stream.ofNullable(ObjectMetadata.labels(pod).get(key))
                        .map(value -> new LabelSelectorRequirement(key, operator, List.of(value))))
                .toList();
    }

    private Optional<String> application(@Nullable LabelSelector selector) {
        if (selector == null
                || !selector.getMatchExpressions().isEmpty()
                || selector.getMatchLabels() == null
                || selector.getMatchLabels().size() != 1) {
            return Optional.empty();
        }
        return Optional.ofNullable(selector.getMatchLabels().get(Labels.APPLICATION))
                .map(name -> pod.getMetadata().getNamespace() + "/" + name);
    }

    private static List<NodeSelectorTerm> terms(PodSpec spec) {
        if (spec.getAffinity() == null
                || spec.getAffinity().getNodeAffinity() == null
                || spec.getAffinity().getNodeAffinity().getRequiredDuringSchedulingIgnoredDuringExecution() == null) {
            return List.of();
        }
        return spec.getAffinity()
                .getNodeAffinity()
                .getRequiredDuringSchedulingIgnoredDuringExecution()
                .getNodeSelectorTerms();
    }
}
