// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.ZoneSettings;

/**
 * A router on every node, at the node's own ports. Not on the network of the nodes: project walls let in what comes from pods of the zone's
 * namespace, and a router that is a pod needs no rights to take a port below 1024.
 */
public final class RouterPods {
    /** In the pod; nodes have it as the zone's HTTPS port. */
    public static final int HTTPS_PORT = 8443;
    /** In the pod; nodes have it as the zone's HTTP port. */
    public static final int HTTP_PORT = 8080;
    /** In the pod. No two have one number: the patches of Helm and kubectl would take them for one port (kubernetes#39188). */
    public static final int HTTP3_PORT = 8444;

    public static final int DNS_TCP_PORT = 8053;
    public static final int DNS_UDP_PORT = 8054;
    /** Where certificate and key of the public CA are. */
    public static final String AUTHORITY_FOLDER = "/etc/statemesh/public-ca";
    /** Routes and certificates that survive a restart of the process. */
    public static final String STATE_FOLDER = "/var/lib/statemesh";
    /** Configuration that the image brings. */
    public static final String CONFIG_FILE = "/etc/statemesh/ingress.json";

    /** The owner's group may read: the process is not root. */
    private static final int READABLE = 0440;

    private RouterPods() {}

    /** All of them; {@code image} as nodes pull it. */
    public static DaemonSet daemonSet(ZoneSettings settings, String image) {
        return ZonePods.onEachNode(
                Roles.INGRESS,
                ZonePods.STATUS_PORT,
                ZonePods.pod(Roles.INGRESS, container(settings, image))
                        .addNewVolume()
                        .withName("public-ca")
                        .withNewSecret()
                        .withSecretName(PublicAuthority.secretName(settings))
                        .withDefaultMode(READABLE)
                        .endSecret()
                        .endVolume()
                        .addNewVolume()
                        .withName("state")
                        .withNewEmptyDir()
                        .endEmptyDir()
                        .endVolume()
                        .build());
    }

    /** HTTP/3, DNS, and those of UDP entrypoints. */
    private static List<ContainerPort> morePorts(ZoneSettings settings) {
        List<ContainerPort> ports = new ArrayList<>(List.of(port(HTTP3_PORT, settings.httpsPort(), "UDP")));
        int dnsPort = settings.edge().dnsPort();
        if (dnsPort != 0) {
            ports.addAll(List.of(port(DNS_UDP_PORT, dnsPort, "UDP"), port(DNS_TCP_PORT, dnsPort, "TCP")));
        }
        settings.edge().everyUdpPort().forEach(number -> ports.add(port(number, number, "UDP")));
        return ports;
    }

    private static ContainerPort port(int inPod, int ofNode, String protocol) {
        return new ContainerPortBuilder()
                .withContainerPort(inPod)
                .withHostPort(ofNode)
                .withProtocol(protocol)
                .build();
    }

    private static Container container(ZoneSettings settings, String image) {
        return ZonePods.process(image, "ingress", "250m", "768Mi")
                .withArgs("--config", CONFIG_FILE)
                .addNewPort()
                .withName("https")
                .withContainerPort(HTTPS_PORT)
                .withHostPort(settings.httpsPort())
                .withProtocol("TCP")
                .endPort()
                .addNewPort()
                .withName("http")
                .withContainerPort(HTTP_PORT)
                .withHostPort(settings.httpPort())
                .withProtocol("TCP")
                .endPort()
                .addAllToPorts(morePorts(settings))
                .addNewVolumeMount()
                .withName("public-ca")
                .withMountPath(AUTHORITY_FOLDER)
                .withReadOnly(true)
                .endVolumeMount()
                .addNewVolumeMount()
                .withName("state")
                .withMountPath(STATE_FOLDER)
                .endVolumeMount()
                .build();
    }
}
