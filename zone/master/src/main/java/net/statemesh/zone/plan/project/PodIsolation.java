// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.project;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.node.Isolation;
import net.statemesh.api.node.RuntimeFeature;
import net.statemesh.api.project.ProjectIsolation;

/**
 * Gives a new pod the isolation of its project. Kubernetes does not allow a change after the pod has been created.
 *
 * @param claims finds a claim of the project by name
 * @param isSupported whether the node that a pod is expected to get supports its user namespace
 */
public record PodIsolation(Function<String, Optional<PersistentVolumeClaim>> claims, Predicate<Pod> isSupported) {
    private static final long MAX_MAPPED_ID = 65_535;

    public Pod applyTo(Pod pod, ProjectIsolation project) {
        Isolation own = Isolation.of(pod);
        if (project == ProjectIsolation.SANDBOX || own == Isolation.SANDBOX) {
            return marked(
                    pod.edit()
                            .editSpec()
                            .withRuntimeClassName(Isolation.RUNTIME_CLASS)
                            .withHostUsers(null)
                            .endSpec()
                            .build(),
                    false);
        }
        if (project == ProjectIsolation.USER_NAMESPACE || own == Isolation.USER_NAMESPACE) {
            return marked(withUserNamespace(pod), false);
        }
        if (project == ProjectIsolation.AUTO && suitsUserNamespace(pod.getSpec())) {
            Pod isolated = marked(withUserNamespace(pod), true);
            return isSupported.test(isolated) ? isolated : pod;
        }
        return pod;
    }

    private static Pod withUserNamespace(Pod pod) {
        return pod.edit().editSpec().withHostUsers(false).endSpec().build();
    }

    private Pod marked(Pod pod, boolean missingClaimIsFileSystem) {
        return pod.getSpec().getVolumes().stream()
                        .anyMatch(volume -> isFileSystem(pod, volume).orElse(missingClaimIsFileSystem))
                ? pod.edit()
                        .editMetadata()
                        .addToAnnotations(RuntimeFeature.MOUNTS_FILE_SYSTEM, "true")
                        .endMetadata()
                        .build()
                : pod;
    }

    private Optional<Boolean> isFileSystem(Pod pod, Volume volume) {
        if (volume.getEphemeral() != null) {
            return Optional.of(FileSystemNames.serves(
                    volume.getEphemeral().getVolumeClaimTemplate().getSpec().getAccessModes()));
        }
        if (volume.getPersistentVolumeClaim() == null) {
            return Optional.of(false);
        }
        String name = volume.getPersistentVolumeClaim().getClaimName();
        return ObjectMetadata.labels(pod).containsKey(Labels.APPLICATION)
                ? Optional.of(FileSystemNames.isFileSystemClaim(name, ""))
                : claims.apply(name)
                        .map(claim -> FileSystemNames.serves(claim.getSpec().getAccessModes()));
    }

    private static boolean suitsUserNamespace(PodSpec pod) {
        List<Container> containers = Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
                .toList();
        Stream<Long> ids = Stream.concat(
                Stream.ofNullable(pod.getSecurityContext())
                        .flatMap(context -> Stream.concat(
                                Stream.of(context.getRunAsUser(), context.getRunAsGroup(), context.getFsGroup()),
                                context.getSupplementalGroups().stream())),
                containers.stream()
                        .flatMap(container -> Stream.ofNullable(container.getSecurityContext()))
                        .flatMap(context -> Stream.of(context.getRunAsUser(), context.getRunAsGroup())));
        return pod.getHostUsers() == null
                && pod.getRuntimeClassName() == null
                && Stream.of(pod.getHostNetwork(), pod.getHostPID(), pod.getHostIPC())
                        .noneMatch(Boolean.TRUE::equals)
                && containers.stream().noneMatch(PodIsolation::usesDevice)
                && ids.filter(Objects::nonNull).allMatch(id -> id <= MAX_MAPPED_ID);
    }

    /** In a user namespace, a device such as {@code /dev/kvm} keeps the owner that it has on the node. */
    private static boolean usesDevice(Container container) {
        return !container.getVolumeDevices().isEmpty()
                || Stream.ofNullable(container.getResources())
                        .flatMap(resources -> resources.getLimits().keySet().stream())
                        .anyMatch(resource -> resource.contains("/"));
    }
}
