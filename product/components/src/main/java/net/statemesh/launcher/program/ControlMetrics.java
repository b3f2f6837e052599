// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.metrics.v1beta1.PodMetrics;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.etcd.NamespaceSizes;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.daemon.Daemon;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.machine.Parts;
import net.statemesh.node.service.NetworkService;
import net.statemesh.zone.Master;
import net.statemesh.zone.usage.MeasuredQuotas;
import net.statemesh.zone.usage.MetricsRegistration;
import net.statemesh.zone.usage.MetricsServer;
import net.statemesh.zone.usage.NodeReader;
import net.statemesh.zone.usage.ResourceMetrics;

/** The resource metrics API and the measured quotas in the master's process on a control machine. The leading master receives the requests. */
final class ControlMetrics {
    static final int PORT = 10_276;
    static final ZoneIdentity IDENTITY = new ZoneIdentity(
            "resource-metrics",
            new Subject("statemesh:resource-metrics"),
            Usage.SERVER,
            List.of(MetricsRegistration.HOST),
            List.of());

    private static final Duration PUBLISH_INTERVAL = Duration.ofSeconds(2);

    private ControlMetrics() {}

    static List<HasMetadata> manifests(ControlMachine machine) {
        return MetricsRegistration.manifests(
                PemFiles.text(PemFiles.readCertificates(machine.folder().certificate(ZonePki.ZONE_CA)))
                        .getBytes(StandardCharsets.US_ASCII));
    }

    /** @param identity the master's identity, with which it reads from kubelets */
    static ResourceMetrics start(
            Parts parts, ControlMachine machine, String identity, KubernetesClient client, Master master)
            throws IOException {
        SSLContext tls = MutualTls.of(machine.folder(), identity);
        ResourceMetrics metrics = new ResourceMetrics(
                client,
                parts.keep(new NodeReader(
                        tls, node -> URI.create("https://" + node + ":10250/stats/summary?only_cpu_and_memory=true"))),
                parts.keep(new NodeReader(
                        tls, node -> URI.create("http://" + node + ":" + NetworkService.STATUS_PORT + "/traffic"))),
                Clock.systemUTC(),
                master::cachedPods);
        parts.keep(new MetricsServer(
                new InetSocketAddress(machine.meshAddress(), PORT),
                tls(machine.folder(), KubernetesServers.PROXY_AUTHORITY, IDENTITY.name()),
                metrics));
        parts.keep(Daemon.start("resource-metrics", Set.of(KubernetesClientException.class), () -> {
            if (master.leads()) {
                MetricsRegistration.publish(client, machine.meshAddress(), PORT);
            }
            return PUBLISH_INTERVAL;
        }));
        enforceQuotas(parts, machine.folder(), tls, client, master);
        return metrics;
    }

    private static void enforceQuotas(
            Parts parts, ZoneFolder folder, SSLContext kubelets, KubernetesClient client, Master master)
            throws IOException {
        NamespaceSizes etcd = parts.keep(new NamespaceSizes(
                URI.create(EtcdServer.clientUrl("127.0.0.1")),
                () -> tls(folder, EtcdServer.AUTHORITY, EtcdServer.CLIENT_IDENTITY)));
        NodeReader summaries =
                parts.keep(new NodeReader(kubelets, node -> URI.create("https://" + node + ":10250/stats/summary")));
        NodeReader details = parts.keep(new NodeReader(
                kubelets, node -> URI.create("http://" + node + ":" + NetworkService.STATUS_PORT + "/disk")));
        parts.keep(new MeasuredQuotas(
                client,
                MasterAssembly.USER,
                master::leads,
                master::cachedPods,
                new MeasuredQuotas.NodeDisks(summaries, details),
                etcd::measure));
    }

    /** Without a request to the API server, which would time out in a large zone. */
    static List<PodMetrics> allPods(ResourceMetrics metrics) {
        return metrics.allPods().stream()
                .map(pod -> metrics.client().getKubernetesSerialization().convertValue(pod, PodMetrics.class))
                .toList();
    }

    private static SSLContext tls(ZoneFolder folder, String authority, String identity) throws IOException {
        try {
            return ClientTls.context(
                    Files.readString(folder.certificate(authority)),
                    Files.readString(folder.certificate(identity)),
                    Files.readString(folder.key(identity)));
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificate of " + identity + " cannot be used", e);
        }
    }
}
