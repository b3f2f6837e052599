// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import net.statemesh.api.Labels;

/** Builds the Deployment of two masters, a leader and a standby. */
public final class MasterPods {
    private static final int REPLICAS = 2;
    /** A UDP port on the pod's address. */
    private static final int HEARTBEAT_PORT = 6441;
    /** A master leaves an unavailable node after this time, because there is no standby meanwhile. */
    private static final long TOLERATION_SECONDS = 30;

    private MasterPods() {}

    public static Deployment deployment(String image) {
        return deployment(
                Roles.MASTER,
                REPLICAS,
                ZonePods.pod(Roles.MASTER, container(image)).withAffinity(apart()));
    }

    /** Builds a Deployment with the masters' tolerations and update strategy. */
    static Deployment deployment(String part, int replicas, PodSpecBuilder pod) {
        return new DeploymentBuilder()
                .withMetadata(ZonePods.metadata(part))
                .withNewSpec()
                .withReplicas(replicas)
                .withNewSelector()
                .withMatchLabels(ZonePods.labels(part))
                .endSelector()
                // There is no surge, because a third master would share a node with the second.
                .withNewStrategy()
                .withType("RollingUpdate")
                .withNewRollingUpdate()
                .withNewMaxSurge(0)
                .withNewMaxUnavailable(1)
                .endRollingUpdate()
                .endStrategy()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(ZonePods.labels(part))
                .withAnnotations(ZonePods.scraped(ZonePods.STATUS_PORT))
                .endMetadata()
                .withSpec(pod.withTolerations(
                                away("not-ready"),
                                away("unreachable"),
                                controlPlane("control-plane"),
                                controlPlane("master"))
                        .build())
                .endTemplate()
                .endSpec()
                .build();
    }

    private static Container container(String image) {
        return ZonePods.process(image, "controllers", "250m", "512Mi")
                .withArgs(
                        "--heartbeats",
                        "$(POD_IP):" + HEARTBEAT_PORT,
                        "--members",
                        image,
                        "--status",
                        "0.0.0.0:" + ZonePods.STATUS_PORT)
                .addNewPort()
                .withName("heartbeats")
                .withContainerPort(HEARTBEAT_PORT)
                .withProtocol("UDP")
                .endPort()
                .withEnv(ZonePods.variable("POD_IP", "status.podIP"))
                .build();
    }

    /** Anti-affinity is only preferred, so that a one-node cluster also runs two masters. */
    private static Affinity apart() {
        return new AffinityBuilder(ControlNodes.trusted())
                .withNewPodAntiAffinity()
                .addNewPreferredDuringSchedulingIgnoredDuringExecution()
                .withWeight(100)
                .withNewPodAffinityTerm()
                .withNewLabelSelector()
                .withMatchLabels(ZonePods.labels(Roles.MASTER))
                .endLabelSelector()
                .withTopologyKey(Labels.HOSTNAME)
                .endPodAffinityTerm()
                .endPreferredDuringSchedulingIgnoredDuringExecution()
                .endPodAntiAffinity()
                .build();
    }

    private static Toleration away(String state) {
        return new TolerationBuilder()
                .withKey("node.kubernetes.io/" + state)
                .withOperator("Exists")
                .withEffect("NoExecute")
                .withTolerationSeconds(TOLERATION_SECONDS)
                .build();
    }

    private static Toleration controlPlane(String role) {
        return new TolerationBuilder()
                .withKey("node-role.kubernetes.io/" + role)
                .withOperator("Exists")
                .withEffect("NoSchedule")
                .build();
    }
}
