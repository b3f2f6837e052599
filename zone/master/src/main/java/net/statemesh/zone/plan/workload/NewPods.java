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

/** Makes the pods of one workload from its template; in a project they are confined as the replicas of applications are. */
public final class NewPods {
    private static final int SUFFIX_LENGTH = 5;
    /** Routers, walls and the scheduler believe them. */
    private static final List<String> MASTERS_LABELS = List.of(Labels.APPLICATION, Labels.APPLICATION_ID, Run.LABEL);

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

    /** A pod that says what the template says, to be changed and then given to {@link #create}. */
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
     * A name that looks random and is not: whoever sees the owner at the same version draws the same ones, so a request that arrives twice makes one pod.
     *
     * @param infix stands before the drawn letters: empty, or a text that ends with a dash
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

    /** Whether this plan may make another one. */
    public boolean mayCreate() {
        return refusal.isEmpty() && made < WorkloadPlan.MAX_CREATES && !Metadata.isDeleting(owner);
    }

    /** Why no pod can be made now; empty when nothing is known against it. */
    public String refusal() {
        return refusal;
    }

    /** Adds its creation to the plan, unless it cannot be made. */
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
        leadToCopies(pod);
        made++;
        plan.add(
                new Write.Create(pod),
                Note.normal(WorkloadReason.SUCCESSFUL_CREATE, "Created pod: " + Metadata.name(pod)));
    }

    /** Lets the scheduler choose this node and no other, if all else that the pod asks for holds there. */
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

    /** The node that {@link #pin} has chosen. */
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
        return MASTERS_LABELS.stream()
                .filter(Metadata.labels(pod)::containsKey)
                .findFirst()
                .map(label -> "spec.template.metadata.labels has " + label
                        + ", which only pods of applications may have; remove it")
                // it would be let go of at once, and another one made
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

    /** Reads need no network where a copy is. */
    private void leadToCopies(Pod pod) {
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
