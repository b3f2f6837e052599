// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.stateful;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import net.statemesh.api.Reason;
import net.statemesh.api.application.ReplicaState;
import net.statemesh.api.node.NodeLife;
import net.statemesh.zone.plan.application.Replica;
import net.statemesh.zone.plan.workload.Adoption;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.NewPods;
import net.statemesh.zone.plan.workload.Note;
import net.statemesh.zone.plan.workload.OwnPods;
import net.statemesh.zone.plan.workload.Pods;
import net.statemesh.zone.plan.workload.Revisions;
import net.statemesh.zone.plan.workload.Scene;
import net.statemesh.zone.plan.workload.WorkloadPlan;
import net.statemesh.zone.plan.workload.WorkloadReason;

/**
 * Plans a StatefulSet. A name is reused only after its pod is gone from the API, and a pod is force-deleted only if its
 * node is fenced (has certainly released its volumes) or has left the zone. {@code endByItsNode} never forces a
 * deletion.
 */
public final class StatefulSetPlanner {
    private static final String POD_NAME = "statefulset.kubernetes.io/pod-name";
    private static final String POD_INDEX = "apps.kubernetes.io/pod-index";

    private final StatefulSet set;
    private final StatefulSetSpec spec;
    private final Scene scene;
    private final WorkloadPlan plan;
    private final Ordinals wanted;
    private final OwnPods pods;
    private final NewPods newPods;
    private final Disks disks;
    private final NavigableMap<Long, Replica> byOrdinal = new TreeMap<>();
    private final boolean ordered;
    /** The revision before this update. */
    private final ControllerRevision current;

    private final ControllerRevision update;

    private StatefulSetPlanner(
            StatefulSet set,
            List<Pod> own,
            ControllerRevision current,
            ControllerRevision update,
            Scene scene,
            WorkloadPlan plan) {
        this.set = set;
        this.spec = set.getSpec();
        this.scene = scene;
        this.plan = plan;
        this.wanted = Ordinals.of(spec);
        this.pods = new OwnPods(
                own.stream()
                        .filter(pod -> Ordinals.in(Metadata.name(pod), Metadata.name(set)) >= 0)
                        .toList(),
                spec.getMinReadySeconds(),
                scene,
                plan);
        this.newPods = new NewPods(set, spec.getSelector(), scene, plan);
        this.disks = new Disks(set, scene, plan);
        this.ordered = !"Parallel".equals(spec.getPodManagementPolicy());
        this.current = current;
        this.update = update;
        pods.all().forEach(replica -> byOrdinal.put(Ordinals.in(replica.name(), Metadata.name(set)), replica));
    }

    public static WorkloadPlan plan(StatefulSet set, Scene scene) {
        WorkloadPlan plan = new WorkloadPlan();
        LabelSelector selector = set.getSpec().getSelector();
        List<Pod> own = Adoption.claim(set, selector, Pod.class, scene.stock(), plan);
        Revisions revisions = new Revisions(set, selector, scene.stock(), plan);
        if (!plan.isEmpty() || Metadata.isDeleting(set)) {
            return plan;
        }
        revisions.newest(set.getSpec().getTemplate()).ifPresent(update -> {
            // A recreated StatefulSet has no status, so its adopted pods supply the revision.
            String before = set.getStatus() == null ? null : set.getStatus().getCurrentRevision();
            ControllerRevision current = revisions
                    .named(before)
                    .or(() -> own.stream()
                            .flatMap(pod -> revisions.named(Revisions.hash(pod)).stream())
                            .findFirst())
                    .orElse(update);
            new StatefulSetPlanner(set, own, current, update, scene, plan).decide();
            revisions.prune(
                    set.getSpec().getRevisionHistoryLimit(),
                    set.getSpec().getTemplate(),
                    revision -> revision.equals(current)
                            || revision.equals(update)
                            || own.stream().anyMatch(pod -> Revisions.hash(pod).equals(Metadata.name(revision))));
        });
        return plan;
    }

    private void decide() {
        byOrdinal.forEach((ordinal, replica) -> disks.keepOwned(pods.pod(replica), wanted.has(ordinal)));
        disks.keepLeftOnesOwned(name -> byOrdinal.containsKey(Ordinals.in(name, Metadata.name(set))));
        pods.endUnfit();
        pods.all().stream()
                .filter(replica -> pods.roster().life(replica) == NodeLife.DEAD)
                .forEach(this::giveUp);
        byOrdinal.forEach((ordinal, replica) -> {
            if (isOutdated(ordinal, replica) && isStuck(replica) && !pods.isEnding(replica)) {
                pods.end(replica, Reason.NEW_REVISION);
            }
        });
        createMissing();
        if (scaleDown()) {
            replace();
        }
        report();
    }

    private void giveUp(Replica replica) {
        if (scene.fenced().test(String.valueOf(replica.node()))) {
            pods.end(replica, Reason.NODE_DEAD);
        } else {
            plan.tell(Note.warning(
                    Reason.NODE_DEAD,
                    "pod " + replica.name() + " is replaced when its dead node " + replica.node()
                            + " is fenced, or deleted: until then it may still run there"));
        }
    }

    /**
     * Returns whether an unready pod is not worth waiting for: it is pending, crash-looping or from an abandoned
     * update.
     */
    private boolean isStuck(Replica replica) {
        Pod pod = pods.pod(replica);
        return !replica.ready()
                && pods.roster().life(replica).reports()
                && (Pods.phase(pod).equals(Pods.PENDING)
                        || replica.state() == ReplicaState.CRASH_LOOPING
                        || !isOf(replica, current));
    }

    private void createMissing() {
        for (long ordinal = wanted.first(); ordinal < wanted.end() && newPods.mayCreate(); ordinal++) {
            Replica replica = byOrdinal.get(ordinal);
            if (replica == null) {
                create(ordinal);
            }
            if (ordered && (replica == null || !pods.isAvailable(replica))) {
                return;
            }
        }
    }

    private void create(long ordinal) {
        String name = Metadata.name(set) + "-" + ordinal;
        if (scene.stock()
                .find(Pod.class, set.getMetadata().getNamespace(), name)
                .isPresent()) {
            plan.tell(Note.warning(
                    WorkloadReason.FAILED_CREATE,
                    "pod " + name
                            + " will be created when the existing pod of that name, which has another owner, is gone"));
            plan.recheck(Duration.ofSeconds(1));
            return;
        }
        ControllerRevision revision = ordinal < wanted.first() + partition() ? current : update;
        Pod pod = newPods.from(revision.equals(update) ? spec.getTemplate() : Revisions.template(revision), name);
        pod.setMetadata(pod.getMetadata()
                .edit()
                .addToLabels(POD_NAME, name)
                .addToLabels(POD_INDEX, Long.toString(ordinal))
                .addToLabels(Revisions.LABEL, Metadata.name(revision))
                .build());
        pod.getSpec().setHostname(name);
        pod.getSpec().setSubdomain(spec.getServiceName());
        if (disks.provide(pod)) {
            newPods.create(pod);
        } else {
            plan.recheck(Duration.ofSeconds(1));
        }
    }

    /**
     * Deletes surplus pods from the highest ordinal. With OrderedReady, it deletes one at a time while the others are
     * available. Returns whether updates may proceed.
     */
    private boolean scaleDown() {
        List<Replica> surplus = byOrdinal.descendingMap().entrySet().stream()
                .filter(each -> !wanted.has(each.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        if (!ordered) {
            surplus.forEach(replica -> pods.endByItsNode(replica, Reason.SCALED_DOWN));
            return true;
        }
        if (!surplus.isEmpty() && unavailable() == 0) {
            Replica next = surplus.getFirst();
            // An unavailable pod is deleted only if it is the only one.
            if (pods.isAvailable(next) || surplus.stream().skip(1).allMatch(pods::isAvailable)) {
                pods.endByItsNode(next, Reason.SCALED_DOWN);
            }
        }
        return surplus.isEmpty();
    }

    /** Replaces outdated pods and those on draining nodes, from the highest ordinal and within maxUnavailable. */
    private void replace() {
        RollingUpdateStatefulSetStrategy rolling = spec.getUpdateStrategy().getRollingUpdate();
        int maxUnavailable = Math.max(
                1, Counts.roundedDown(rolling == null ? null : rolling.getMaxUnavailable(), (int) wanted.size(), 1));
        long budget = ordered && unavailable() > 0 ? 0 : maxUnavailable - unavailable();
        for (Map.Entry<Long, Replica> each : staying().descendingMap().entrySet()) {
            Replica replica = each.getValue();
            if (pods.isEnding(replica) || !pods.roster().life(replica).reports()) {
                continue;
            }
            // Evicting the only unavailable pod costs no availability, and it may need another node.
            if (pods.roster().isLeaving(replica) && (budget > 0 || (!replica.ready() && unavailable() == 1))) {
                pods.evict(replica);
                return;
            }
            if (isOutdated(each.getKey(), replica)
                    && (budget > 0 || (!ordered && !replica.ready() && unavailable() <= maxUnavailable))) {
                budget -= pods.isAvailable(replica) ? 1 : 0;
                pods.end(replica, Reason.NEW_REVISION);
            }
        }
    }

    private void report() {
        List<Replica> present =
                pods.all().stream().filter(replica -> !pods.isEnding(replica)).toList();
        long updated = present.stream().filter(replica -> isOf(replica, update)).count();
        long ready = present.stream().filter(pods::isReady).count();
        ControllerRevision settled =
                updated == wanted.size() && ready == updated && pods.all().size() == updated ? update : current;
        StatefulSetStatus status = Objects.requireNonNullElseGet(set.getStatus(), StatefulSetStatus::new)
                .edit()
                .withObservedGeneration(set.getMetadata().getGeneration())
                .withReplicas(pods.all().size())
                .withReadyReplicas(Counts.unlessZero(ready))
                .withAvailableReplicas(
                        (int) present.stream().filter(pods::isAvailable).count())
                .withUpdatedReplicas(Counts.unlessZero(updated))
                .withCurrentReplicas(Counts.unlessZero(present.stream()
                        .filter(replica -> isOf(replica, settled))
                        .count()))
                .withCurrentRevision(Metadata.name(settled))
                .withUpdateRevision(Metadata.name(update))
                .build();
        plan.status(set, set.edit().withStatus(status).build());
    }

    private NavigableMap<Long, Replica> staying() {
        return byOrdinal.subMap(wanted.first(), true, wanted.end(), false);
    }

    private long unavailable() {
        return wanted.size()
                - staying().values().stream().filter(pods::isAvailable).count();
    }

    private boolean isOutdated(long ordinal, Replica replica) {
        return !"OnDelete".equals(spec.getUpdateStrategy().getType())
                && wanted.has(ordinal)
                && ordinal >= wanted.first() + partition()
                && !isOf(replica, update);
    }

    private boolean isOf(Replica replica, ControllerRevision revision) {
        return Revisions.hash(pods.pod(replica)).equals(Metadata.name(revision));
    }

    /** Returns how many of the first pods keep their revision. */
    private int partition() {
        RollingUpdateStatefulSetStrategy rolling = spec.getUpdateStrategy().getRollingUpdate();
        return rolling == null ? 0 : Counts.of(rolling.getPartition());
    }
}
