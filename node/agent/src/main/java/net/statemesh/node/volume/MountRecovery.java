// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.node.cri.ContainerRuntime;
import net.statemesh.node.cri.ContainerView;
import net.statemesh.node.event.EventSink;

/**
 * Restarts containers whose volume mount has failed. A container cannot receive a new mount while it runs, so it is
 * killed, and the pod's restart policy starts it on a new one. It gets no grace period: a job that exited with 0 on
 * SIGTERM would count as complete although its writes were lost.
 */
public final class MountRecovery {
    private static final Duration ROUND = Duration.ofSeconds(2);

    /** The mounts of claims on this node. */
    interface Mounts {
        List<FailedMount> failed(Collection<Pod> pods);

        /** Lets the next container start replace exactly these mounts, which no container uses any more. */
        void allowReplacing(List<FailedMount> unused);
    }

    /** The containers on this node. */
    interface Containers {
        List<ContainerView> of(String podUid);

        void kill(String containerId);
    }

    private final Mounts mounts;
    private final Containers containers;
    private final EventSink events;

    /** By pod uid, the claims that had failed in the previous round. */
    private Map<String, Set<String>> suspected = Map.of();

    MountRecovery(Mounts mounts, Containers containers, EventSink events) {
        this.mounts = mounts;
        this.containers = containers;
        this.events = events;
    }

    /** Checks the mounts of {@code pods} until the result is closed. */
    public static Daemon start(
            Supplier<Collection<Pod>> pods, Volumes volumes, ContainerRuntime runtime, EventSink events) {
        Containers containers = new Containers() {
            @Override
            public List<ContainerView> of(String podUid) {
                return runtime.observe(podUid).containers();
            }

            @Override
            public void kill(String containerId) {
                runtime.stopContainer(containerId, Duration.ZERO);
            }
        };
        MountRecovery recovery = new MountRecovery(volumes.claimMounts(), containers, events);
        return Daemon.start("mount-recovery", Set.of(StateMeshException.class, UncheckedIOException.class), () -> {
            recovery.round(pods.get());
            return ROUND;
        });
    }

    /**
     * Acts only on a failure that two rounds in a row have seen. By then a container that was starting when the mount
     * failed is visible. Pods that are being deleted are skipped.
     */
    void round(Collection<Pod> pods) {
        // containers are listed before the check, so that none is killed that started on a new mount after it
        Map<String, List<ContainerView>> before = new HashMap<>();
        Map<String, Pod> byUid = new HashMap<>();
        pods.stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .forEach(pod -> byUid.put(pod.getMetadata().getUid(), pod));
        suspected.keySet().stream().filter(byUid::containsKey).forEach(uid -> before.put(uid, containers.of(uid)));

        List<FailedMount> failed = mounts.failed(byUid.values());
        List<FailedMount> unused = new ArrayList<>();
        Set<String> killed = new HashSet<>();
        for (FailedMount mount : failed) {
            Pod pod = byUid.get(mount.podUid());
            if (pod != null
                    && suspected.getOrDefault(mount.podUid(), Set.of()).contains(mount.claim())
                    && vacate(pod, mount, before.getOrDefault(mount.podUid(), List.of()), killed)) {
                unused.add(mount);
            }
        }
        mounts.allowReplacing(unused);
        suspected = failed.stream()
                .collect(Collectors.groupingBy(
                        FailedMount::podUid, Collectors.mapping(FailedMount::claim, Collectors.toSet())));
    }

    /** Kills the containers that use the mount, and returns whether none is left or about to start. */
    private boolean vacate(Pod pod, FailedMount mount, List<ContainerView> all, Set<String> killed) {
        Set<String> users = users(pod, mount.claim());
        boolean isUnused = true;
        for (ContainerView container : all) {
            if (!users.contains(container.name()) || container.exited()) {
                continue;
            }
            if (!container.running()) {
                isUnused = false;
            } else if (killed.add(container.id())) {
                events.warning(
                        pod,
                        Reason.VOLUME_MOUNT_FAILED,
                        "Stopping container " + container.name() + ": the mount of volume '" + mount.claim()
                                + "' has failed because " + mount.cause()
                                + ". The volume is mounted again when the container restarts.");
                containers.kill(container.id());
            }
        }
        return isUnused;
    }

    private static Set<String> users(Pod pod, String claim) {
        Set<String> volumes = pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getPersistentVolumeClaim() != null
                        && claim.equals(volume.getPersistentVolumeClaim().getClaimName()))
                .map(Volume::getName)
                .collect(Collectors.toSet());
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .filter(container ->
                        container.getVolumeMounts().stream().anyMatch(mount -> volumes.contains(mount.getName())))
                .map(Container::getName)
                .collect(Collectors.toSet());
    }
}
