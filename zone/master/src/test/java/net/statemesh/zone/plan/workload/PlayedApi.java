// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.builder.Builder;
import io.fabric8.kubernetes.api.builder.Editable;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.statemesh.zone.plan.Conditions;

/** As much of an API server as planners rely on, in memory: versions, preconditions, finalizers, graceful ends, and the history of its writes. */
final class PlayedApi implements Stock {
    /** A write that was meant for another state. */
    static final class Conflict extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** @param object null: it is gone */
    record Change(Class<?> kind, String name, HasMetadata object) {}

    private final Map<Class<?>, Map<String, HasMetadata>> objects = new HashMap<>();
    private final List<Change> history = new ArrayList<>();
    private final Supplier<Instant> clock;

    PlayedApi(Supplier<Instant> clock) {
        this.clock = clock;
    }

    List<Change> history() {
        return history;
    }

    /** For a copy that follows another one's history. */
    void take(Change change) {
        Map<String, HasMetadata> ofKind = objects.computeIfAbsent(change.kind(), _ -> new TreeMap<>());
        ofKind.compute(change.name(), (_, _) -> change.object());
    }

    @Override
    public <T extends HasMetadata> Optional<T> find(Class<T> kind, String namespace, String name) {
        return Optional.ofNullable(objects.getOrDefault(kind, Map.of()).get(name))
                .map(kind::cast);
    }

    @Override
    public <T extends HasMetadata> List<T> all(Class<T> kind, String namespace) {
        return objects.getOrDefault(kind, Map.of()).values().stream()
                .map(kind::cast)
                .toList();
    }

    @Override
    public <T extends HasMetadata> List<T> controlledBy(Class<T> kind, String namespace, String uid) {
        return all(kind, namespace).stream()
                .filter(object -> Metadata.controllerUid(object).equals(uid))
                .toList();
    }

    void perform(Write write) {
        switch (write) {
            case Write.Create(HasMetadata object) -> create(object);
            case Write.Update(HasMetadata seen, HasMetadata wanted) -> update(unchanged(seen), wanted);
            case Write.Status(HasMetadata seen, HasMetadata wanted) -> update(unchanged(seen), wanted);
            case Write.Delete(HasMetadata seen, Write.Manner manner) ->
                delete(
                        manner == Write.Manner.AFTER_A_CHANGE ? same(seen) : unchanged(seen),
                        manner == Write.Manner.AT_ONCE);
            case Write.Confirm(HasMetadata seen) -> unchanged(seen);
            case Write.Resize _, Write.Tell _ -> {}
        }
    }

    void create(HasMetadata object) {
        if (find(object.getClass(), "", Metadata.name(object)).isPresent()) {
            throw new Conflict();
        }
        HasMetadata made = copy(object);
        made.getMetadata().setUid("uid-" + history.size());
        made.getMetadata().setGeneration(1L);
        made.getMetadata().setCreationTimestamp(Conditions.timestamp(clock.get()));
        if (made instanceof Job job) {
            job.getSpec().setSelector(new LabelSelector(List.of(), Map.of("job", Metadata.uid(job))));
            job.getSpec()
                    .getTemplate()
                    .setMetadata(new ObjectMetaBuilder()
                            .addToLabels("job", Metadata.uid(job))
                            .build());
        }
        store(made);
    }

    /** What people and nodes do. */
    <T extends HasMetadata> void edit(Class<T> kind, String name, Consumer<T> change) {
        T before = find(kind, "", name).orElseThrow();
        T after = kind.cast(copy(before));
        change.accept(after);
        update(before, after);
    }

    void delete(HasMetadata object, boolean atOnce) {
        boolean waits = !atOnce
                && object instanceof Pod pod
                && pod.getSpec().getNodeName() != null
                && !Pods.isFinished(pod)
                && !Pods.waitsForFinalizersOnly(pod);
        HasMetadata deleted = copy(object);
        deleted.getMetadata().setDeletionTimestamp(Conditions.timestamp(clock.get()));
        deleted.getMetadata().setDeletionGracePeriodSeconds(waits ? 30L : 0L);
        store(deleted);
    }

    /** Deletes what has lost its controller. */
    void collect() {
        List<HasMetadata> all = objects.values().stream()
                .flatMap(ofKind -> ofKind.values().stream())
                .sorted(Comparator.comparing(Metadata::uid))
                .toList();
        Set<String> uids = all.stream().map(Metadata::uid).collect(Collectors.toSet());
        all.stream()
                .filter(object -> Metadata.controller(object).isPresent()
                        && !uids.contains(Metadata.controllerUid(object))
                        && !Metadata.isDeleting(object))
                .forEach(object -> delete(object, false));
    }

    private void update(HasMetadata before, HasMetadata wanted) {
        HasMetadata after = copy(wanted);
        if (!Objects.equals(spec(before), spec(after))) {
            after.getMetadata().setGeneration(before.getMetadata().getGeneration() + 1);
        }
        store(after);
    }

    private void store(HasMetadata object) {
        object.getMetadata().setResourceVersion(Integer.toString(history.size() + 1));
        boolean gone = Objects.equals(object.getMetadata().getDeletionGracePeriodSeconds(), 0L)
                && object.getMetadata().getFinalizers().isEmpty();
        Change change = new Change(object.getClass(), Metadata.name(object), gone ? null : object);
        history.add(change);
        take(change);
    }

    private HasMetadata same(HasMetadata seen) {
        return find(seen.getClass(), "", Metadata.name(seen))
                .filter(present -> Metadata.uid(present).equals(Metadata.uid(seen)))
                .orElseThrow(Conflict::new);
    }

    private HasMetadata unchanged(HasMetadata seen) {
        HasMetadata present = same(seen);
        if (!present.getMetadata()
                .getResourceVersion()
                .equals(seen.getMetadata().getResourceVersion())) {
            throw new Conflict();
        }
        return present;
    }

    private static Object spec(HasMetadata object) {
        return switch (object) {
            case Deployment deployment -> deployment.getSpec();
            case ReplicaSet set -> set.getSpec();
            case StatefulSet set -> set.getSpec();
            case DaemonSet set -> set.getSpec();
            default -> null;
        };
    }

    private static HasMetadata copy(HasMetadata object) {
        return (HasMetadata) ((Builder<?>) ((Editable<?>) object).edit()).build();
    }
}
