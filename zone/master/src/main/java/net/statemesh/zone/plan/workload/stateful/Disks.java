// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.stateful;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.zone.plan.LabelSelectors;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Note;
import net.statemesh.zone.plan.workload.Scene;
import net.statemesh.zone.plan.workload.WorkloadPlan;
import net.statemesh.zone.plan.workload.WorkloadReason;
import net.statemesh.zone.plan.workload.Write;

/**
 * Manages a StatefulSet's PersistentVolumeClaims. It never deletes one: the retention policy sets its owner, and
 * garbage collection does the rest.
 */
final class Disks {
    private static final String DELETE = "Delete";

    private final StatefulSet set;
    private final Scene scene;
    private final WorkloadPlan plan;
    private final boolean goWithTheSet;
    private final boolean goWhenScaledDown;

    Disks(StatefulSet set, Scene scene, WorkloadPlan plan) {
        this.set = set;
        this.scene = scene;
        this.plan = plan;
        StatefulSetPersistentVolumeClaimRetentionPolicy policy =
                set.getSpec().getPersistentVolumeClaimRetentionPolicy();
        this.goWithTheSet = policy != null && DELETE.equals(policy.getWhenDeleted());
        this.goWhenScaledDown = policy != null && DELETE.equals(policy.getWhenScaled());
    }

    /** Sets the owner of a pod's claims according to the retention policy. */
    void keepOwned(Pod pod, boolean isWanted) {
        Optional<HasMetadata> owner =
                !isWanted && goWhenScaledDown ? Optional.of(pod) : goWithTheSet ? Optional.of(set) : Optional.empty();
        claims(Metadata.name(pod))
                .filter(claim ->
                        Set.of("", Metadata.uid(set), Metadata.uid(pod)).contains(Metadata.controllerUid(claim)))
                .forEach(claim -> own(claim, owner));
    }

    /** Applies the policy to claims that a scale-down left behind. */
    void keepLeftOnesOwned(Predicate<String> hasPod) {
        for (PersistentVolumeClaim claim : scene.stock()
                .controlledBy(
                        PersistentVolumeClaim.class,
                        set.getMetadata().getNamespace(),
                        goWithTheSet ? "" : Metadata.uid(set))) {
            boolean isLeft = LabelSelectors.matches(
                            new LabelSelector(
                                    List.of(),
                                    LabelSelectors.exact(set.getSpec().getSelector())),
                            claim)
                    && set.getSpec().getVolumeClaimTemplates().stream()
                            .map(template -> Ordinals.in(Metadata.name(claim), name(template, Metadata.name(set))))
                            .anyMatch(ordinal -> ordinal >= 0 && !hasPod.test(Metadata.name(set) + "-" + ordinal));
            if (isLeft) {
                own(claim, goWithTheSet ? Optional.of(set) : Optional.empty());
            }
        }
    }

    /** Creates and mounts a new pod's claims. Returns false while an earlier pod's claim is being deleted. */
    boolean provide(Pod pod) {
        String name = Metadata.name(pod);
        Optional<PersistentVolumeClaim> going = claims(name)
                .filter(claim -> Metadata.isDeleting(claim)
                        || Metadata.controller(claim)
                                .filter(owner -> owner.getKind().equals(pod.getKind()))
                                .isPresent())
                .findFirst();
        if (going.isPresent()) {
            plan.tell(Note.normal(
                    Reason.VOLUME_NOT_MOUNTED,
                    "pod " + name + " will be created when its earlier claim " + Metadata.name(going.get())
                            + " is gone"));
            return false;
        }
        List<Volume> volumes = new ArrayList<>(pod.getSpec().getVolumes());
        for (PersistentVolumeClaim template : set.getSpec().getVolumeClaimTemplates()) {
            String claim = name(template, name);
            if (find(claim).isEmpty()) {
                plan.add(
                        new Write.Create(claim(template, claim)),
                        Note.normal(WorkloadReason.SUCCESSFUL_CREATE, "Created claim: " + claim));
            }
            volumes.removeIf(volume -> volume.getName().equals(Metadata.name(template)));
            volumes.add(new VolumeBuilder()
                    .withName(Metadata.name(template))
                    .withNewPersistentVolumeClaim(claim, null)
                    .build());
        }
        pod.getSpec().setVolumes(volumes);
        return true;
    }

    private PersistentVolumeClaim claim(PersistentVolumeClaim template, String name) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(set.getMetadata().getNamespace())
                .withName(name)
                .addToLabels(Metadata.labels(template))
                .addToLabels(LabelSelectors.exact(set.getSpec().getSelector()))
                .addToAnnotations(Metadata.annotations(template))
                .withOwnerReferences(goWithTheSet ? List.of(Metadata.asController(set)) : List.of())
                .endMetadata()
                .withSpec(template.getSpec())
                .build();
    }

    private void own(PersistentVolumeClaim claim, Optional<HasMetadata> owner) {
        if (Metadata.isDeleting(claim)
                || Metadata.controllerUid(claim).equals(owner.map(Metadata::uid).orElse(""))) {
            return;
        }
        List<OwnerReference> owners = new ArrayList<>(claim.getMetadata().getOwnerReferences());
        Metadata.controller(claim).ifPresent(owners::remove);
        owner.map(Metadata::asController).ifPresent(owners::add);
        // A StatefulSet that was deleted with orphaning must not regain its claims.
        plan.add(new Write.Confirm(set));
        plan.add(new Write.Update(
                claim,
                claim.edit()
                        .editMetadata()
                        .withOwnerReferences(owners)
                        .endMetadata()
                        .build()));
    }

    private Stream<PersistentVolumeClaim> claims(String pod) {
        return set.getSpec().getVolumeClaimTemplates().stream().flatMap(template -> find(name(template, pod)).stream());
    }

    private Optional<PersistentVolumeClaim> find(String claim) {
        return scene.stock().find(PersistentVolumeClaim.class, set.getMetadata().getNamespace(), claim);
    }

    private static String name(PersistentVolumeClaim template, String pod) {
        return Metadata.name(template) + "-" + pod;
    }
}
