// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.daemon;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDaemonSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.project.Profile;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.api.project.ProjectTrust;
import net.statemesh.zone.plan.application.Replica;
import net.statemesh.zone.plan.workload.Adoption;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.NewPods;
import net.statemesh.zone.plan.workload.OwnPods;
import net.statemesh.zone.plan.workload.Revisions;
import net.statemesh.zone.plan.workload.Scene;
import net.statemesh.zone.plan.workload.WorkloadPlan;
import net.statemesh.zone.scheduler.Suitability;

/**
 * Plans a DaemonSet. Each pod is pinned to its node but still passes the scheduler. It stays if the node is cordoned,
 * drained or unreachable, and is deleted if the node is lost, gone or unsuitable.
 */
public final class DaemonSetPlanner {
    private static final List<Toleration> TOLERATIONS = Stream.of(
                    "not-ready:NoExecute",
                    "unreachable:NoExecute",
                    "disk-pressure:NoSchedule",
                    "memory-pressure:NoSchedule",
                    "pid-pressure:NoSchedule",
                    "unschedulable:NoSchedule")
            .map(taint -> taint.split(":", 2))
            .map(taint -> new Toleration(taint[1], "node.kubernetes.io/" + taint[0], "Exists", null, null))
            .toList();

    /** A node that should run a pod, with its current and outdated pod. */
    private record Place(String node, Optional<Replica> updated, Optional<Replica> outdated) {
        Stream<Replica> pods() {
            return Stream.concat(updated.stream(), outdated.stream());
        }
    }

    private final DaemonSet set;
    private final DaemonSetSpec spec;
    private final String hash;
    private final Scene scene;
    private final WorkloadPlan plan;
    private final OwnPods pods;
    private final NewPods newPods;
    private final List<Place> places = new ArrayList<>();
    private final Set<String> occupied = new HashSet<>();
    private int misplaced;

    private DaemonSetPlanner(DaemonSet set, List<Pod> own, String hash, Scene scene, WorkloadPlan plan) {
        this.set = set;
        this.spec = set.getSpec();
        this.hash = hash;
        this.scene = scene;
        this.plan = plan;
        this.pods = new OwnPods(own, spec.getMinReadySeconds(), scene, plan);
        this.newPods = new NewPods(set, spec.getSelector(), scene, plan);
    }

    public static WorkloadPlan plan(DaemonSet set, Scene scene) {
        WorkloadPlan plan = new WorkloadPlan();
        List<Pod> own = Adoption.claim(set, set.getSpec().getSelector(), Pod.class, scene.stock(), plan);
        Revisions revisions = new Revisions(set, set.getSpec().getSelector(), scene.stock(), plan);
        if (!plan.isEmpty() || Metadata.isDeleting(set)) {
            return plan;
        }
        revisions.newest(set.getSpec().getTemplate()).ifPresent(newest -> {
            new DaemonSetPlanner(set, own, Revisions.hash(newest), scene, plan).decide();
            Set<String> inUse = own.stream().map(Revisions::hash).collect(Collectors.toSet());
            revisions.prune(
                    set.getSpec().getRevisionHistoryLimit(),
                    set.getSpec().getTemplate(),
                    revision -> revision.equals(newest) || inUse.contains(Revisions.hash(revision)));
        });
        return plan;
    }

    private void decide() {
        pods.endUnfit();
        survey();
        places.stream()
                .filter(place -> place.updated().filter(pods::isAvailable).isPresent())
                .forEach(place -> place.outdated().ifPresent(old -> pods.end(old, Reason.NEW_REVISION)));
        places.stream().filter(place -> !occupied.contains(place.node())).forEach(this::create);
        if (!"OnDelete".equals(spec.getUpdateStrategy().getType())) {
            RollingUpdateDaemonSet rolling = spec.getUpdateStrategy().getRollingUpdate();
            int surge = Counts.roundedUp(rolling.getMaxSurge(), places.size(), 0);
            if (surge > 0) {
                rollBeside(surge);
            } else {
                rollInPlace(Math.max(1, Counts.roundedUp(rolling.getMaxUnavailable(), places.size(), 1)));
            }
        }

        report();
    }

    /** Finds the nodes that should run a pod, and deletes the pods on unsuitable nodes. */
    private void survey() {
        Suitability suitability = new Suitability(
                pod(Metadata.name(set)),
                scene.project(set).map(ProjectSpec::profile).orElse(Profile.CLOUD),
                ProjectTrust.of(scene.stock()
                        .find(Project.class, "", set.getMetadata().getNamespace())
                        .orElse(null)));
        String only = Objects.requireNonNullElse(spec.getTemplate().getSpec().getNodeName(), "");
        Map<String, List<Replica>> byNode =
                pods.all().stream().collect(Collectors.groupingBy(this::node, TreeMap::new, Collectors.toList()));
        occupied.addAll(byNode.keySet());
        for (Node node : scene.stock().all(Node.class, "").stream()
                .sorted(Comparator.comparing(Metadata::name))
                .toList()) {
            String name = Metadata.name(node);
            Suitability.Finding finding = only.isEmpty() || only.equals(name)
                    ? suitability.of(node, scene.seats().apply(node))
                    : Suitability.Finding.UNWANTED;
            if (finding != Suitability.Finding.UNWANTED) {
                List<Replica> there = Objects.requireNonNullElse(byNode.remove(name), List.of());
                if (finding == Suitability.Finding.WANTED) {
                    places.add(
                            new Place(name, kept(there, this::isUpdated), kept(there, replica -> !isUpdated(replica))));
                } else if (!there.isEmpty()) {
                    misplaced++;
                }
            }
        }
        misplaced += byNode.size();
        byNode.values().forEach(unwanted -> unwanted.forEach(replica -> pods.end(replica, Reason.NODE_UNSUITABLE)));
    }

    /** Keeps one matching pod, preferring ready and then older ones, and deletes the duplicates. */
    private Optional<Replica> kept(List<Replica> there, Predicate<Replica> wanted) {
        List<Replica> found = there.stream()
                .filter(wanted.and(pods::holdsItsPlace))
                .sorted(Comparator.comparing((Replica replica) -> !replica.ready())
                        .thenComparing(Replica::createdAt))
                .toList();
        found.stream().skip(1).forEach(twin -> pods.end(twin, Reason.SCALED_DOWN));
        return found.stream().findFirst();
    }

    /** Deletes old pods before their replacements. Unavailable ones do not count against the limit. */
    private void rollInPlace(int maxUnavailable) {
        long budget = maxUnavailable
                - places.stream()
                        .filter(place -> place.pods().noneMatch(pods::isAvailable))
                        .count();
        for (Replica old :
                places.stream().flatMap(place -> place.outdated().stream()).toList()) {
            if (!pods.isAvailable(old) || budget-- > 0) {
                pods.end(old, Reason.NEW_REVISION);
            }
        }
    }

    /** Creates new pods before the old ones are deleted. */
    private void rollBeside(int surge) {
        long budget = surge
                - places.stream()
                        .filter(place -> place.outdated().isPresent()
                                && place.updated()
                                        .filter(replica -> !pods.isAvailable(replica))
                                        .isPresent())
                        .count();
        for (Place place : places) {
            if (place.updated().isEmpty()
                    && place.outdated().isPresent()
                    && (!pods.isAvailable(place.outdated().get()) || budget-- > 0)) {
                create(place);
            }
        }
    }

    private void create(Place place) {
        if (newPods.mayCreate()) {
            Pod pod = pod(newPods.freeName(""));
            NewPods.pin(pod, place.node());
            newPods.create(pod);
        }
    }

    private Pod pod(String name) {
        Pod pod = newPods.from(spec.getTemplate(), name);
        pod.setMetadata(
                pod.getMetadata().edit().addToLabels(Revisions.LABEL, hash).build());
        pod.getSpec()
                .setTolerations(Stream.concat(pod.getSpec().getTolerations().stream(), TOLERATIONS.stream())
                        .distinct()
                        .toList());
        return pod;
    }

    private void report() {
        long available = count(pods::isAvailable);
        DaemonSetStatus status = Objects.requireNonNullElseGet(set.getStatus(), DaemonSetStatus::new)
                .edit()
                .withObservedGeneration(set.getMetadata().getGeneration())
                .withDesiredNumberScheduled(places.size())
                .withCurrentNumberScheduled(count(_ -> true))
                .withNumberMisscheduled(misplaced)
                .withNumberReady(count(pods::isReady))
                .withNumberAvailable(Counts.unlessZero(available))
                .withNumberUnavailable(Counts.unlessZero(places.size() - available))
                // A node counts as updated only after its old pod is gone, because that pod may be what makes it
                // available.
                .withUpdatedNumberScheduled(Counts.unlessZero(places.stream()
                        .filter(place ->
                                place.updated().isPresent() && place.outdated().isEmpty())
                        .count()))
                .build();
        plan.status(set, set.edit().withStatus(status).build());
    }

    private int count(Predicate<Replica> wanted) {
        return (int)
                places.stream().filter(place -> place.pods().anyMatch(wanted)).count();
    }

    private boolean isUpdated(Replica replica) {
        return Revisions.hash(pods.pod(replica)).equals(hash);
    }

    /** Returns the bound or pinned node, or an empty string for an adopted pod without either. */
    private String node(Replica replica) {
        return Optional.ofNullable(replica.node())
                .or(() -> NewPods.pinnedTo(pods.pod(replica)))
                .orElse("");
    }
}
