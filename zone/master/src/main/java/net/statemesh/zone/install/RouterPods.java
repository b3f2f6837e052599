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
 * Builds the DaemonSet of routers, which use host ports instead of the host network. Project network policies admit
 * pods of the zone's namespace, and host ports below 1024 need no privileges.
 */
public final class RouterPods {
    /** The container port behind the zone's HTTPS port. */
    public static final int HTTPS_PORT = 8443;
    /** The container port behind the zone's HTTP port. */
    public static final int HTTP_PORT = 8080;
    /** Container ports must differ even across protocols, or Helm and kubectl patches merge them (kubernetes#39188). */
    public static final int HTTP3_PORT = 8444;

    public static final int DNS_TCP_PORT = 8053;
    public static final int DNS_UDP_PORT = 8054;
    /** The mount path of the public CA's certificate and key. */
    public static final String AUTHORITY_FOLDER = "/etc/statemesh/public-ca";
    /** Routes and certificates that survive a restart of the process. */
    public static final String STATE_FOLDER = "/var/lib/statemesh";
    /** The configuration file in the image. */
    public static final String CONFIG_FILE = "/etc/statemesh/ingress.json";

    /** Group-readable, because the process is not root. */
    private static final int READABLE = 0440;

    private RouterPods() {}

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

    /** Returns the ports for HTTP/3, DNS, and UDP and RawTCP entrypoints. */
    private static List<ContainerPort> morePorts(ZoneSettings settings) {
        List<ContainerPort> ports = new ArrayList<>(List.of(port(HTTP3_PORT, settings.httpsPort(), "UDP")));
        int dnsPort = settings.edge().dnsPort();
        if (dnsPort != 0) {
            ports.addAll(List.of(port(DNS_UDP_PORT, dnsPort, "UDP"), port(DNS_TCP_PORT, dnsPort, "TCP")));
        }
        settings.edge().everyUdpPort().forEach(number -> ports.add(port(number, number, "UDP")));
        settings.edge().everyTcpPort().forEach(number -> ports.add(port(number, number, "TCP")));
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
