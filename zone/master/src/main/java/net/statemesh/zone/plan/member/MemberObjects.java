// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.member;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Labels;
import net.statemesh.api.NodeAgent;
import net.statemesh.api.SystemNames;
import net.statemesh.api.health.HealthDocument;
import net.statemesh.zone.plan.AccountVolume;
import net.statemesh.zone.plan.Confinement;

/**
 * Builds a node's health member pod, with a service account that can read only that node's health Secret. A DaemonSet's
 * shared account could read the keys of every node.
 */
public final class MemberObjects {
    /** Value of {@link Labels#MANAGED_BY}. */
    public static final String COMPONENT = "statemesh-member";

    /** Leaves space for what kubelets append in log file names. */
    private static final int MAX_NAME_LENGTH = 150;

    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String STATE = "/tmp";
    private static final long END_SECONDS = 2;

    private MemberObjects() {}

    /** Returns the name of the pod, its service account and its RoleBinding. */
    public static String name(String node) {
        return Hostnames.shortened("member-" + node, MAX_NAME_LENGTH);
    }

    public static ServiceAccount account(String node) {
        return new ServiceAccountBuilder()
                .withMetadata(metadata(node))
                .withAutomountServiceAccountToken(false)
                .build();
    }

    /** Binds the service account to the node's own health Role. */
    public static RoleBinding binding(String node) {
        return new RoleBindingBuilder()
                .withMetadata(metadata(node))
                .withNewRoleRef(RBAC, "Role", HealthDocument.secretName(node))
                .addNewSubject("", "ServiceAccount", name(node), SystemNames.NAMESPACE)
                .build();
    }

    /**
     * The member listens on the kubelet's port number over UDP, so no other address has to be published. It is never
     * evicted and is killed last, because failure detection is much slower without it.
     */
    static Pod pod(Node node, NodeAgent.Address address, String image) {
        String name = node.getMetadata().getName();
        return new PodBuilder()
                .withMetadata(metadata(name))
                .withNewSpec()
                .withNodeName(name)
                .withHostNetwork(true)
                .withDnsPolicy("Default")
                .withServiceAccountName(name(name))
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withPriorityClassName("system-node-critical")
                .withTerminationGracePeriodSeconds(END_SECONDS)
                .withSecurityContext(Confinement.ofPod())
                .addNewToleration()
                .withOperator("Exists")
                .endToleration()
                .withContainers(container(name, address, image))
                .withVolumes(
                        new VolumeBuilder()
                                .withName("state")
                                .withEmptyDir(new EmptyDirVolumeSource())
                                .build(),
                        AccountVolume.build())
                .endSpec()
                .build();
    }

    private static Container container(String node, NodeAgent.Address address, String image) {
        return new ContainerBuilder()
                .withName("member")
                .withImage(image)
                .withCommand("java", "@jvm/member.args", "net.statemesh.launcher.Main", "run", "member")
                .withArgs("--node", node, "--listen", address.toString(), "--state", STATE)
                .withNewResources()
                .addToRequests("cpu", new Quantity("20m"))
                .addToRequests("memory", new Quantity("96Mi"))
                .addToLimits("memory", new Quantity("192Mi"))
                .endResources()
                .withSecurityContext(Confinement.ofContainer())
                .addNewVolumeMount()
                .withName("state")
                .withMountPath(STATE)
                .endVolumeMount()
                .addToVolumeMounts(AccountVolume.mount())
                .build();
    }

    private static ObjectMeta metadata(String node) {
        return new ObjectMetaBuilder()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(name(node))
                .addToLabels(Labels.MANAGED_BY, COMPONENT)
                .build();
    }
}
