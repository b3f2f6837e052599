// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.deployment;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import net.statemesh.zone.plan.workload.Adoption;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Note;
import net.statemesh.zone.plan.workload.Pods;
import net.statemesh.zone.plan.workload.Scene;
import net.statemesh.zone.plan.workload.Templates;
import net.statemesh.zone.plan.workload.WorkloadPlan;
import net.statemesh.zone.plan.workload.Write;
import org.jspecify.annotations.Nullable;

/** Plans a Deployment: a ReplicaSet for its template, and the size of each of its ReplicaSets. */
public final class DeploymentPlanner {
    static final String HASH = "pod-template-hash";
    static final String REVISION = "deployment.kubernetes.io/revision";

    private static final Set<String> NOT_INHERITED =
            Set.of("kubectl.kubernetes.io/last-applied-configuration", REVISION, Sizes.DESIRED, Sizes.MOST);

    private final Deployment deployment;
    private final Scene scene;
    private final Bounds bounds;
    private final WorkloadPlan plan = new WorkloadPlan();
    private final List<ReplicaSet> sets;

    private DeploymentPlanner(Deployment deployment, Scene scene) {
        this.deployment = deployment;
        this.scene = scene;
        this.bounds = Bounds.of(deployment);
        this.sets =
                Adoption.claim(deployment, deployment.getSpec().getSelector(), ReplicaSet.class, scene.stock(), plan)
                        .stream()
                        .sorted(Comparator.comparingLong(DeploymentPlanner::revision))
                        .toList();
    }

    public static WorkloadPlan plan(Deployment deployment, Scene scene) {
        DeploymentPlanner planner = new DeploymentPlanner(deployment, scene);
        if (planner.plan.isEmpty() && !Metadata.isDeleting(deployment)) {
            planner.decide();
        }
        return planner.plan;
    }

    static boolean recreates(Deployment deployment) {
        return "Recreate".equals(deployment.getSpec().getStrategy().getType());
    }

    static boolean isPaused(Deployment deployment) {
        return Boolean.TRUE.equals(deployment.getSpec().getPaused());
    }

    private void decide() {
        String hash = hash(deployment.getSpec().getTemplate());
        String free = Templates.freeHash(deployment, hash, ReplicaSet.class, scene.stock());
        String name = Templates.name(Metadata.name(deployment), free);
        // Also match by name, or a webhook that changes the template would cause endless new ReplicaSets.
        ReplicaSet newest = sets.reversed().stream()
                .filter(set -> Metadata.name(set).equals(name)
                        || hash(set.getSpec().getTemplate()).equals(hash))
                .findFirst()
                .orElse(null);
        if (newest == null && !isPaused(deployment) && scene.refusal().isEmpty()) {
            plan.add(new Write.Create(replicaSet(name, free)));
            return;
        }
        resize(newest);
        if (newest != null && revision(deployment) != numberOf(newest)) {
            Deployment numbered = deployment
                    .edit()
                    .editMetadata()
                    .addToAnnotations(REVISION, Long.toString(numberOf(newest)))
                    .endMetadata()
                    .build();
            plan.add(new Write.Update(deployment, numbered));
            return;
        }
        DeploymentProgress progress = new DeploymentProgress(deployment, sets, newest, scene);
        if (plan.isEmpty() && (progress.isComplete() || isPaused(deployment))) {
            prune(newest);
        }
        progress.report(plan);
    }

    private void resize(@Nullable ReplicaSet newest) {
        if (sets.isEmpty()) {
            return;
        }
        Sizes sizes = new Sizes(sets, bounds);
        if (newest == null || isPaused(deployment) || (sizes.areOutdated() && !recreates(deployment))) {
            sizes.scale(newest == null ? sets.getLast() : newest);
        } else if (recreates(deployment)) {
            sizes.recreate(
                    newest, sets.stream().filter(set -> !set.equals(newest)).noneMatch(this::mayStillRun));
        } else {
            sizes.roll(newest);
        }
        sets.forEach(set -> update(set, sizes.of(set), set.equals(newest)));
    }

    private boolean mayStillRun(ReplicaSet set) {
        return scene.stock().controlledBy(Pod.class, set.getMetadata().getNamespace(), Metadata.uid(set)).stream()
                .anyMatch(pod -> !Pods.isFinished(pod) && !Pods.waitsForFinalizersOnly(pod));
    }

    private void update(ReplicaSet set, int replicas, boolean isNewest) {
        int before = Sizes.wanted(set);
        if (!isNewest && replicas == 0 && before == 0) {
            return;
        }
        ReplicaSet wanted = set.edit()
                .editMetadata()
                .addToAnnotations(isNewest ? inheritedAnnotations(numberOf(set)) : Map.of())
                .addToAnnotations(Sizes.DESIRED, Integer.toString(bounds.desired()))
                .addToAnnotations(Sizes.MOST, Integer.toString(bounds.most()))
                .endMetadata()
                .build();
        wanted.getSpec().setReplicas(replicas);
        if (isNewest) {
            wanted.getSpec().setMinReadySeconds(deployment.getSpec().getMinReadySeconds());
        }
        if (!wanted.equals(set)) {
            plan.add(new Write.Update(set, wanted));
        }
        if (replicas != before) {
            plan.tell(Note.normal(
                    "ScalingReplicaSet",
                    "Scaled " + (replicas > before ? "up" : "down") + " replica set " + Metadata.name(set) + " from "
                            + before + " to " + replicas));
        }
    }

    /** A reused ReplicaSet gets the next revision number. */
    private long numberOf(ReplicaSet newest) {
        long others = sets.stream()
                .filter(set -> !set.equals(newest))
                .mapToLong(DeploymentPlanner::revision)
                .max()
                .orElse(0);
        return Math.max(revision(newest), others + 1);
    }

    /** Builds an empty ReplicaSet, which later steps scale up. */
    private ReplicaSet replicaSet(String name, String hash) {
        DeploymentSpec spec = deployment.getSpec();
        PodTemplateSpec template = spec.getTemplate()
                .edit()
                .editOrNewMetadata()
                .addToLabels(HASH, hash)
                .endMetadata()
                .build();
        return new ReplicaSetBuilder()
                .withNewMetadata()
                .withNamespace(deployment.getMetadata().getNamespace())
                .withName(name)
                .withLabels(template.getMetadata().getLabels())
                .withAnnotations(inheritedAnnotations(sets.isEmpty() ? 1 : revision(sets.getLast()) + 1))
                .withOwnerReferences(Metadata.asController(deployment))
                .endMetadata()
                .withNewSpec()
                .withReplicas(0)
                .withMinReadySeconds(spec.getMinReadySeconds())
                .withSelector(
                        spec.getSelector().edit().addToMatchLabels(HASH, hash).build())
                .withTemplate(template)
                .endSpec()
                .build();
    }

    /** Copies the annotations, where {@code kubectl rollout history} reads the change cause. */
    private Map<String, String> inheritedAnnotations(long revision) {
        Map<String, String> annotations = new TreeMap<>(Metadata.annotations(deployment));
        annotations.keySet().removeAll(NOT_INHERITED);
        annotations.put(REVISION, Long.toString(revision));
        return annotations;
    }

    private void prune(@Nullable ReplicaSet newest) {
        List<ReplicaSet> old = sets.stream()
                .filter(set -> !set.equals(newest) && !Metadata.isDeleting(set))
                .toList();
        int limit = Objects.requireNonNullElse(deployment.getSpec().getRevisionHistoryLimit(), Integer.MAX_VALUE);
        List<ReplicaSet> surplus = old.subList(0, Math.clamp((long) old.size() - limit, 0, old.size()));
        old.stream()
                .filter(set -> surplus.contains(set)
                        || Templates.exposesSecret(
                                set.getSpec().getTemplate(),
                                deployment.getSpec().getTemplate()))
                .filter(set -> Sizes.wanted(set) == 0
                        && Sizes.isObserved(set)
                        && Sizes.counted(set, ReplicaSetStatus::getReplicas) == 0)
                .forEach(set -> plan.add(new Write.Delete(set, Write.Manner.GRACEFULLY)));
    }

    private static long revision(HasMetadata object) {
        return Math.max(0, Metadata.number(object, REVISION));
    }

    private static String hash(PodTemplateSpec template) {
        return Templates.hash(template.edit()
                .editOrNewMetadata()
                .removeFromLabels(HASH)
                .endMetadata()
                .build());
    }
}
