// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.housekeeping;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.container.PodFields;
import net.statemesh.node.container.References;
import net.statemesh.node.housekeeping.MountedObject.Kind;
import net.statemesh.node.kube.NodeApi.Following;
import net.statemesh.node.volume.Volumes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps mounted ConfigMaps, Secrets, tokens and downward API files up to date. Each object has at most one watch and
 * one read per round, however many pods mount it. Watches only mark changes; one thread writes the files by calling
 * {@link #round} every second.
 */
final class MountedFiles {
    private static final Logger LOG = LoggerFactory.getLogger(MountedFiles.class);
    /**
     * Further objects get no watch. Their files are updated only by a container start or another change of the pod's
     * volumes.
     */
    private static final int MAX_FOLLOWED = 1_000;

    private final Volumes volumes;
    private final Source source;
    private final Map<MountedObject, Following> followed = new HashMap<>();
    private final Set<MountedObject> changed = ConcurrentHashMap.newKeySet();
    /** The values last written to each pod's volumes, by pod UID. */
    private final Map<String, Changeable> shown = new HashMap<>();

    /** The UIDs of pods whose files may be stale. */
    private final Set<String> due = new HashSet<>();

    MountedFiles(Volumes volumes, Source source) {
        this.volumes = volumes;
        this.source = source;
    }

    interface Source {
        /** Runs {@code changed}, on any thread, when the object appears, changes or is deleted. */
        Following follow(MountedObject object, Runnable changed);

        /** Returns empty if the object does not exist. Throws while the API server is unavailable. */
        Optional<Map<String, byte[]>> read(MountedObject object);

        /** Returns the same token until it is due for renewal, or empty if none is available. */
        default Optional<String> token(Pod pod, ServiceAccountTokenProjection wanted) {
            return Optional.empty();
        }
    }

    /** The pod's own data that volumes can expose and that can change while it runs. */
    private record Changeable(
            Map<String, String> labels, Map<String, String> annotations, List<Optional<String>> tokens) {

        static Changeable of(Pod pod, Source source) {
            return new Changeable(
                    Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.of()),
                    Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of()),
                    pod.getSpec().getVolumes().stream()
                            .flatMap(volume -> Volumes.tokens(volume).stream())
                            .map(wanted -> source.token(pod, wanted))
                            .toList());
        }
    }

    /** Updates the files, given all running pods. If the source throws, the next round completes the work. */
    void round(List<PodFields> pods) {
        Map<String, PodFields> mounting = pods.stream()
                .filter(fields -> !fields.pod().getSpec().getVolumes().isEmpty())
                .collect(Collectors.toMap(fields -> fields.pod().getMetadata().getUid(), Function.identity()));
        Map<String, Set<MountedObject>> objects = new HashMap<>();
        mounting.forEach((uid, fields) -> objects.put(uid, MountedObject.of(fields.pod())));
        follow(objects.values().stream().flatMap(Collection::stream).collect(Collectors.toSet()));

        List<MountedObject> news = List.copyOf(changed);
        news.forEach(changed::remove);
        mounting.forEach((uid, fields) -> {
            Changeable now = Changeable.of(fields.pod(), source);
            if (!now.equals(shown.put(uid, now)) || !Collections.disjoint(objects.getOrDefault(uid, Set.of()), news)) {
                due.add(uid);
            }
        });
        shown.keySet().retainAll(mounting.keySet());
        due.retainAll(mounting.keySet());
        refresh(mounting);
    }

    private void follow(Set<MountedObject> wanted) {
        followed.entrySet().removeIf(entry -> {
            boolean over = !wanted.contains(entry.getKey());
            if (over) {
                entry.getValue().close();
            }
            return over;
        });
        wanted.stream()
                .filter(object -> !followed.containsKey(object))
                .limit(MAX_FOLLOWED - followed.size())
                .toList()
                .forEach(object -> followed.put(object, source.follow(object, () -> changed.add(object))));
    }

    private void refresh(Map<String, PodFields> mounting) {
        Map<MountedObject, Optional<Map<String, byte[]>>> read = new HashMap<>();
        for (PodFields fields : mounting.values()) {
            String uid = fields.pod().getMetadata().getUid();
            if (due.contains(uid) && isDone(fields, read)) {
                due.remove(uid);
            }
        }
    }

    private boolean isDone(PodFields fields, Map<MountedObject, Optional<Map<String, byte[]>>> read) {
        String namespace = fields.pod().getMetadata().getNamespace();
        try {
            return volumes.refresh(fields, new References() {
                @Override
                public Optional<Map<String, byte[]>> configMap(String name) {
                    return read.computeIfAbsent(new MountedObject(Kind.CONFIG_MAP, namespace, name), source::read);
                }

                @Override
                public Optional<Map<String, byte[]>> secret(String name) {
                    return read.computeIfAbsent(new MountedObject(Kind.SECRET, namespace, name), source::read);
                }

                @Override
                public Optional<String> token(ServiceAccountTokenProjection wanted) {
                    return source.token(fields.pod(), wanted);
                }
            });
        } catch (StateMeshException e) {
            LOG.info(
                    "pod={}/{} keeps the files of its volumes: {}",
                    namespace,
                    fields.pod().getMetadata().getName(),
                    e.sentence());
            return true;
        }
    }
}
