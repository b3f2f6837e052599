// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.NodeSelectorTermBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.SeccompProfile;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.Labels;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.api.run.Run;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.zone.plan.LabelSelectors;
import net.statemesh.zone.plan.application.MountBlueprint;
import net.statemesh.zone.plan.project.ProjectBandwidth;

/**
 * Plans a workload's new pods from its template. It refuses pods with reserved labels or that the selector does not
 * match. In a project, it applies the bandwidth and priority caps, and keeps pods from bypassing the scheduler.
 */
public final class NewPods {
    private static final int SUFFIX_LENGTH = 5;
    /** Reserved labels, which routers, network policies and the scheduler trust. */
    private static final List<String> RESERVED_LABELS = List.of(Labels.APPLICATION, Labels.APPLICATION_ID, Run.LABEL);

    private final HasMetadata owner;
    private final LabelSelector selector;
    private final Scene scene;
    private final WorkloadPlan plan;
    private int drawn;
    private int made;
    private String refusal;

    public NewPods(HasMetadata owner, LabelSelector selector, Scene scene, WorkloadPlan plan) {
        this.owner = owner;
        this.selector = selector;
        this.scene = scene;
        this.plan = plan;
        this.refusal = scene.refusal();
    }

    /** Builds a pod from the template, to be adjusted and passed to {@link #create}. */
    public Pod from(PodTemplateSpec template, String name) {
        ObjectMeta given = Objects.requireNonNullElseGet(template.getMetadata(), ObjectMeta::new);
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(owner.getMetadata().getNamespace())
                .withName(name)
                .withGenerateName(Metadata.name(owner) + "-")
                .addToLabels(given.getLabels())
                .addToAnnotations(given.getAnnotations())
                .withFinalizers(given.getFinalizers())
                .withOwnerReferences(Metadata.asController(owner))
                .endMetadata()
                .withSpec(template.getSpec())
                .build();
    }

    /**
     * Generates an unused name from the owner's UID and resource version, so that a repeated request creates only one
     * pod.
     *
     * @param infix empty, or a text that ends with a dash, placed before the generated suffix
     */
    public String freeName(String infix) {
        String seed = Metadata.uid(owner) + "/" + owner.getMetadata().getResourceVersion() + "/";
        return Stream.generate(() ->
                        Templates.name(Metadata.name(owner), infix + Templates.letters(seed + drawn++, SUFFIX_LENGTH)))
                .filter(name -> scene.stock()
                        .find(Pod.class, owner.getMetadata().getNamespace(), name)
                        .isEmpty())
                .findFirst()
                .orElseThrow();
    }

    public boolean mayCreate() {
        return refusal.isEmpty() && made < WorkloadPlan.MAX_CREATES && !Metadata.isDeleting(owner);
    }

    /** Returns why no pod can be created now, or an empty string. */
    public String refusal() {
        return refusal;
    }

    /** Adds the pod's creation to the plan, if it is allowed. */
    public void create(Pod pod) {
        if (!mayCreate()) {
            return;
        }
        scene.project(owner).ifPresent(project -> confine(pod, project));
        refusal = objection(pod);
        if (!refusal.isEmpty()) {
            plan.tell(Note.warning(WorkloadReason.FAILED_CREATE, refusal));
            return;
        }
        preferVolumeNodes(pod);
        made++;
        plan.add(
                new Write.Create(pod),
                Note.normal(WorkloadReason.SUCCESSFUL_CREATE, "Created pod: " + Metadata.name(pod)));
    }

    /** Restricts the pod to this node by affinity, so that the scheduler still applies its filters. */
    public static void pin(Pod pod, String node) {
        NodeSelectorTerm named = new NodeSelectorTermBuilder()
                .addNewMatchField()
                .withKey("metadata.name")
                .withOperator("In")
                .withValues(node)
                .endMatchField()
                .build();
        pod.setSpec(MountBlueprint.confined(pod.getSpec(), List.of(named)));
        pod.getSpec().setNodeName(null);
    }

    /** Returns the node set by {@link #pin}. */
    public static Optional<String> pinnedTo(Pod pod) {
        return Stream.ofNullable(pod.getSpec().getAffinity())
                .flatMap(affinity -> Stream.ofNullable(affinity.getNodeAffinity()))
                .flatMap(affinity -> Stream.ofNullable(affinity.getRequiredDuringSchedulingIgnoredDuringExecution()))
                .flatMap(required -> required.getNodeSelectorTerms().stream().limit(1))
                .flatMap(term -> term.getMatchFields().reversed().stream().limit(1))
                .flatMap(field -> field.getValues().stream())
                .findFirst();
    }

    private String objection(Pod pod) {
        return RESERVED_LABELS.stream()
                .filter(Metadata.labels(pod)::containsKey)
                .findFirst()
                .map(label -> "spec.template.metadata.labels has " + label
                        + ", which only pods of applications may have; remove it")
                // A pod that does not match would be released and recreated endlessly.
                .orElseGet(() -> LabelSelectors.matches(selector, pod)
                        ? ""
                        : "spec.selector is '" + LabelSelectors.text(selector)
                                + "', which does not match the labels that its pods get: "
                                + new TreeMap<>(Metadata.labels(pod)) + "; select by the template's own labels");
    }

    private static void confine(Pod pod, ProjectSpec project) {
        pod.setMetadata(ProjectBandwidth.held(pod, project)
                .getMetadata()
                .edit()
                .addToLabels(Labels.PROJECT, pod.getMetadata().getNamespace())
                .addToAnnotations(
                        Annotations.HIGHEST_PRIORITY, project.highestPriority().label())
                .build());
        String node = pod.getSpec().getNodeName();
        if (node != null && !node.isEmpty()) {
            pin(pod, node);
        }
        PodSecurityContext security =
                Objects.requireNonNullElseGet(pod.getSpec().getSecurityContext(), PodSecurityContext::new);
        if (security.getSeccompProfile() == null) {
            security.setSeccompProfile(new SeccompProfile(null, "RuntimeDefault"));
            pod.getSpec().setSecurityContext(security);
        }
    }

    /** Prefers the nodes with replicas of the pod's volumes, where reads are local. */
    private void preferVolumeNodes(Pod pod) {
        String nodes = pod.getSpec().getVolumes().stream()
                .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
                .flatMap(source -> scene
                        .stock()
                        .find(PersistentVolumeClaim.class, pod.getMetadata().getNamespace(), source.getClaimName())
                        .stream())
                .flatMap(claim -> Stream.ofNullable(Metadata.annotations(claim).get(VolumeNames.COPIES_ON)))
                .collect(Collectors.joining(","));
        if (!nodes.isEmpty()) {
            pod.setMetadata(pod.getMetadata()
                    .edit()
                    .addToAnnotations(VolumeNames.COPIES_ON, nodes)
                    .build());
        }
    }
}
