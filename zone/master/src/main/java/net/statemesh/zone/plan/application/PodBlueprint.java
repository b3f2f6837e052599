// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.Gpus;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerOverrides;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.Placement;
import net.statemesh.api.application.ReplicaPorts;
import net.statemesh.api.application.Requirements;
import net.statemesh.machine.Json;
import net.statemesh.zone.plan.vm.MigrationPods;
import net.statemesh.zone.plan.vm.VmPods;

/** Builds the pods of one revision of an application. */
public final class PodBlueprint {
    /** RFC 1123. */
    private static final int MAX_HOST_NAME = 63;
    /**
     * Without these tolerations, Kubernetes evicts pods from an unreachable node after five minutes. Replicas must
     * survive control plane and network outages, and the master replaces them if their node is lost.
     */
    private static final List<Toleration> TOLERATIONS = Stream.of(
                    "node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")
            .map(taint -> new TolerationBuilder()
                    .withKey(taint)
                    .withOperator("Exists")
                    .withEffect("NoExecute")
                    .build())
            .toList();

    private final Application application;
    private final String id;
    private final String revision;
    private final String host;

    PodBlueprint(Application application, String id, String revision, String host) {
        this.application = application;
        this.id = id;
        this.revision = revision;
        this.host = host;
    }

    /** Returns the pod spec that the application's replicas and runs share. */
    public static PodSpec podSpec(Application application, String id, ZoneSettings zone) {
        String host = id.isEmpty()
                ? ""
                : Hostnames.generated(application.getMetadata().getName(), id, zone);
        return new PodBlueprint(application, id, "", host).podSpec(application.getSpec());
    }

    /** Builds a replica whose number must be unique in the application. */
    Pod pod(int number) {
        return pod(Integer.toString(number));
    }

    /** Returns a pod that receives the running guest of another one. */
    Pod migrationTarget(int number, Pod source) {
        Pod pod = pod(MigrationPods.TARGET_INFIX + "-" + number);
        MigrationPods.prepareAsTarget(pod, source);
        return pod;
    }

    private Pod pod(String suffix) {
        ApplicationSpec spec = application.getSpec();
        ObjectMetaBuilder metadata = ApplicationParts.metadata(application, id, revision + "-" + suffix);
        Pod pod = new PodBuilder()
                .withMetadata(metadata.addToLabels(Labels.REVISION, revision)
                        .addToLabels(Labels.PRIORITY, spec.priority().label())
                        .withAnnotations(spec.annotations())
                        .addToAnnotations(PlacementDemands.annotations(spec))
                        .addToAnnotations(ContainerOverrides.annotations(spec))
                        .addToAnnotations(Annotations.PORTS, Json.text(ReplicaPorts.of(spec)))
                        .build())
                .withSpec(VmPods.adapt(application, podSpec(spec)))
                .editSpec()
                // A hostname and a subdomain give the replica a DNS name below the application's Service.
                .withHostname(metadata.getName().length() <= MAX_HOST_NAME ? metadata.getName() : null)
                .withSubdomain(application.getMetadata().getName())
                .endSpec()
                .build();
        requestGpus(pod.getSpec().getContainers().getFirst(), spec);
        if (VmPods.isMachine(application)) {
            MigrationPods.prepareAsSource(pod);
        }
        return pod;
    }

    /** Only replicas get GPUs. A release command would otherwise wait for those that the old replicas hold. */
    private static void requestGpus(Container container, ApplicationSpec spec) {
        int count = Objects.requireNonNullElse(spec.requirements(), Requirements.NONE)
                .gpus();
        if (count > 0) {
            Quantity devices = new Quantity(Integer.toString(count));
            container.setResources(container
                    .getResources()
                    .edit()
                    .addToRequests(Gpus.RESOURCE, devices)
                    .addToLimits(Gpus.RESOURCE, devices)
                    .build());
        }
    }

    private PodSpec podSpec(ApplicationSpec spec) {
        Requirements requirements = Objects.requireNonNullElse(spec.requirements(), Requirements.NONE);
        Placement placement = Objects.requireNonNullElse(spec.placement(), Placement.NONE);
        Set<Integer> entrypointPorts = spec.entrypoints().stream()
                .filter(entrypoint -> entrypoint.speaks() != Entrypoint.Protocol.UDP)
                .map(Entrypoint::port)
                .collect(Collectors.toSet());
        MountBlueprint mounts = new MountBlueprint(application, id);
        ContainerBlueprint containers = new ContainerBlueprint(host, entrypointPorts, mounts.mounts());
        return new PodSpecBuilder()
                .withVolumes(mounts.volumes())
                .withSchedulerName(SystemNames.SCHEDULER)
                .withRestartPolicy("Always")
                .withTolerations(TOLERATIONS)
                .withTerminationGracePeriodSeconds(
                        spec.terminationGracePeriodSeconds().longValue())
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withNewSecurityContext()
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext()
                .withImagePullSecrets(spec.imagePullSecrets().stream()
                        .map(LocalObjectReference::new)
                        .toList())
                .withNodeSelector(NodeDemands.selector(requirements))
                .withAffinity(PlacementDemands.affinity(NodeDemands.affinity(requirements), placement))
                .withTopologySpreadConstraints(
                        PlacementDemands.spread(application.getMetadata().getName(), placement))
                .withInitContainers(spec.initContainers().stream()
                        .map(containers::container)
                        .toList())
                .withContainers(
                        spec.containers().stream().map(containers::container).toList())
                .build();
    }
}
