// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.api.volume.VolumeNames;

/** Builds the DaemonSet of storage services and the volume controller's Deployment. */
final class StoragePods {
    private static final String KEYS_FOLDER = "/run/keys";

    /** Primaries need a moment to notice that a volume replica has missed writes. */
    private static final int READY_SECONDS = 5;

    private StoragePods() {}

    /** An upgrade moves to the next node once the previous node's volume replicas are in sync. */
    static DaemonSet services(ZoneSettings zone, String image, StorageSettings storage) {
        // There is no memory limit, because a kill stalls mounted volumes. The heap is bounded.
        ContainerBuilder container = ZonePods.process(image, "storage-pod", "storage", StoragePlaces.STATUS_PORT)
                .withArgs("--node", "$(NODE)", "--address", "$(ADDRESS)", "--kubelet-folder", storage.kubeletFolder())
                .withEnv(ZonePods.variable("NODE", "spec.nodeName"), ZonePods.variable("ADDRESS", "status.hostIP"))
                .withNewResources()
                .addToRequests("cpu", new Quantity("250m"))
                .addToRequests("memory", new Quantity("320Mi"))
                .endResources()
                .withNewSecurityContext()
                .withPrivileged(true)
                .withRunAsUser(0L)
                .withRunAsGroup(0L)
                .withReadOnlyRootFilesystem(true)
                .endSecurityContext();
        PodSpecBuilder pod = ZonePods.pod(VolumeNames.SERVICES, container.build());
        new TreeMap<>(Map.of(
                        "copies",
                        StoragePlaces.DATA_FOLDER,
                        "devices",
                        "/dev",
                        "kubelet",
                        storage.kubeletFolder(),
                        "sockets",
                        StoragePlaces.RUN_FOLDER))
                .forEach((name, path) -> {
                    pod.addNewVolume()
                            .withName(name)
                            .withNewHostPath(path, name.equals("kubelet") ? "Directory" : "DirectoryOrCreate")
                            .endVolume();
                    container
                            .addNewVolumeMount()
                            .withName(name)
                            .withMountPath(path)
                            .withMountPropagation("HostToContainer")
                            .endVolumeMount();
                });
        return ZonePods.onEachNode(
                        VolumeNames.SERVICES,
                        StoragePlaces.STATUS_PORT,
                        pod.withContainers(container
                                        .withTerminationMessagePath("/tmp/termination-log")
                                        .build())
                                .withSecurityContext(null)
                                .withHostNetwork(true)
                                .withHostPID(true)
                                .withDnsPolicy("Default")
                                .withPriorityClassName("system-node-critical")
                                .withAffinity(
                                        zone.nodes().isEmpty()
                                                ? null
                                                : new AffinityBuilder()
                                                        .withNodeAffinity(ControlNodes.matching(zone.nodes()))
                                                        .build())
                                .addNewToleration()
                                .withOperator("Exists")
                                .endToleration()
                                .build())
                .edit()
                .editSpec()
                .withMinReadySeconds(READY_SECONDS)
                .endSpec()
                .build();
    }

    static Deployment controller(String image, StorageSettings storage) {
        Container container = ZonePods.process(
                        image, "volume-controller-pod", "volume-controller", ZonePods.STATUS_PORT)
                .withArgs(
                        "--address",
                        "$(ADDRESS)",
                        "--keys",
                        KEYS_FOLDER,
                        "--near-buckets",
                        Boolean.toString(storage.nearBuckets()))
                .withEnv(ZonePods.variable("ADDRESS", "status.podIP"))
                .withNewResources()
                .addToRequests("cpu", new Quantity("100m"))
                .addToRequests("memory", new Quantity("256Mi"))
                .addToLimits("memory", new Quantity("2Gi"))
                .endResources()
                .addNewVolumeMount()
                .withName("keys")
                .withMountPath(KEYS_FOLDER)
                .endVolumeMount()
                .build();
        return MasterPods.deployment(
                VolumeNames.CONTROLLER,
                1,
                ZonePods.pod(VolumeNames.CONTROLLER, container)
                        .addNewVolume()
                        .withName("keys")
                        .withNewEmptyDir()
                        .withMedium("Memory")
                        .endEmptyDir()
                        .endVolume());
    }
}
