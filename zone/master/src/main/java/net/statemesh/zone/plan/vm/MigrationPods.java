// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.vm;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.application.Absent;
import net.statemesh.api.vm.RunnerPod;

/** How the two pods of a live migration refer to each other and report its outcome. */
public final class MigrationPods {
    /** Part of a target pod's name. The storage service lets only such a pod start without its volumes. */
    public static final String TARGET_INFIX = "incoming";

    /** Annotation of a target pod: the UID of the source pod. */
    public static final String SOURCE = ApiGroup.GROUP + "/migration-source";

    /** Annotation of a source pod: how many target pods have been created for it. */
    public static final String ATTEMPTS = ApiGroup.GROUP + "/migration-attempts";

    /** Annotation of a target pod: the nodes that have refused the guest, separated by commas. */
    public static final String UNSUITABLE_NODES = ApiGroup.GROUP + "/migration-unsuitable-nodes";

    private static final String OUTGOING = "migration-outgoing";
    private static final String INCOMING = "migration-incoming";

    private MigrationPods() {}

    /** Mounts a Secret that exists only once the guest is to leave this pod. Changes the pod. */
    public static void prepareAsSource(Pod pod) {
        mountIdentity(pod, OUTGOING, RunnerPod.OUTGOING_IDENTITY, secretName(pod));
    }

    /** Makes a new pod receive the guest of another one instead of booting it. Changes the pod. */
    public static void prepareAsTarget(Pod pod, Pod source) {
        pod.getMetadata().getAnnotations().put(SOURCE, source.getMetadata().getUid());
        mountIdentity(pod, INCOMING, RunnerPod.INCOMING_IDENTITY, secretName(source));
        Container runner = pod.getSpec().getContainers().getFirst();
        runner.getEnv()
                .add(new EnvVar(RunnerPod.MIGRATE_FROM, source.getStatus().getPodIP(), null));
        runner.getVolumeMounts().stream()
                .filter(mount -> mount.getMountPath().startsWith(RunnerPod.DISKS + "/"))
                .forEach(mount -> mount.setMountPropagation("HostToContainer"));
    }

    /** A pod that an earlier release created cannot receive a certificate. */
    public static boolean canBeSource(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .anyMatch(volume -> volume.getName().equals(OUTGOING));
    }

    public static String secretName(Pod source) {
        return source.getMetadata().getName() + "-migration";
    }

    public static boolean isTargetOf(Pod pod, Pod source) {
        return annotation(pod, SOURCE).equals(source.getMetadata().getUid());
    }

    public static int attempts(Pod source) {
        String text = annotation(source, ATTEMPTS);
        return text.matches("\\d{1,4}") ? Integer.parseInt(text) : 0;
    }

    public static List<String> unsuitableNodes(Pod target) {
        return Stream.of(annotation(target, UNSUITABLE_NODES).split(","))
                .filter(node -> !node.isEmpty())
                .toList();
    }

    /** Returns the latest exit of the pod's runner. The node restarts it, so its previous state counts too. */
    public static Optional<ContainerStateTerminated> lastExit(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getContainerStatuses().stream())
                .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(Objects::nonNull)
                .findFirst();
    }

    private static String annotation(Pod pod, String key) {
        return Absent.map(pod.getMetadata().getAnnotations()).getOrDefault(key, "");
    }

    private static void mountIdentity(Pod pod, String volume, String path, String secret) {
        pod.getSpec()
                .getVolumes()
                .add(new VolumeBuilder()
                        .withName(volume)
                        .withNewSecret()
                        .withSecretName(secret)
                        .withOptional(true)
                        .endSecret()
                        .build());
        pod.getSpec()
                .getContainers()
                .getFirst()
                .getVolumeMounts()
                .add(new VolumeMountBuilder()
                        .withName(volume)
                        .withMountPath(path)
                        .withReadOnly(true)
                        .build());
    }
}
