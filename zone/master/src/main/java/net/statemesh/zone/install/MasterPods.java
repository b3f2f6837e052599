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

/** Two masters: one leads, the other takes over. */
public final class MasterPods {
    private static final int REPLICAS = 2;
    /** UDP, at the pod's own address. */
    private static final int HEARTBEAT_PORT = 6441;
    /** A node that is away for so long is not waited for: there may be no second master until it is replaced. */
    private static final long AWAY_SECONDS = 30;

    private MasterPods() {}

    /** Both of them; {@code image} as nodes pull it. */
    public static Deployment deployment(String image) {
        return deployment(
                Roles.MASTER,
                REPLICAS,
                ZonePods.pod(Roles.MASTER, container(image)).withAffinity(apart()));
    }

    /** Of pods that run wherever masters may, and leave a dead node as soon. */
    static Deployment deployment(String part, int replicas, PodSpecBuilder pod) {
        return new DeploymentBuilder()
                .withMetadata(ZonePods.metadata(part))
                .withNewSpec()
                .withReplicas(replicas)
                .withNewSelector()
                .withMatchLabels(ZonePods.labels(part))
                .endSelector()
                // one after the other, and in the place of the old one: a third master would end up beside the second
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

    /** Wished, not required: a cluster of one node has two masters as well. */
    private static Affinity apart() {
        return new AffinityBuilder(ControlNodes.notInvited())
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
                .withTolerationSeconds(AWAY_SECONDS)
                .build();
    }

    /** Where a cluster keeps what runs it. */
    private static Toleration controlPlane(String role) {
        return new TolerationBuilder()
                .withKey("node-role.kubernetes.io/" + role)
                .withOperator("Exists")
                .withEffect("NoSchedule")
                .build();
    }
}
