// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.collect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.crd.Definitions;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.PriceListReader;
import net.statemesh.api.price.Prices;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.node.NodeMeter;
import net.statemesh.metering.node.SentBytes;
import net.statemesh.metering.rating.Audit;
import net.statemesh.metering.rating.ChargeLine;
import net.statemesh.metering.zone.MeteringObjects;
import net.statemesh.metering.zone.RouterMeter;
import net.statemesh.metering.zone.ZoneObserver;
import net.statemesh.metering.zone.ZoneQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node, a master, a router and the collector with a real API server, each with only its own permissions. */
@Tag("slow")
class PipelineTest {
    private static final SigningKey KEY = SigningKey.ofText("1".repeat(64));
    private static final String OBJECTS = """
    {apiVersion: v1, kind: List, items: [
      {apiVersion: statemesh.net/v1alpha1, kind: Project, metadata: {name: default}, spec: {owner: alice}},
      {apiVersion: v1, kind: Node, spec: {podCIDR: 127.0.0.0/24},
       metadata: {name: node-1, labels: {statemesh.net/node-key: '%s'}, annotations: {statemesh.net/prices: cpu=0.001 memory=9}}},
      {apiVersion: v1, kind: Pod, metadata: {name: web, namespace: default},
       spec: {nodeName: node-1, containers: [{name: a, image: a, resources: {requests: {cpu: '2'}}}]}}]}
    """.formatted(KEY.address());

    private final CertificateAuthority authority =
            CertificateAuthority.create("zone", List.of(), Duration.ofDays(2), Clock.systemUTC(), new SecureRandom());
    private final long start = (Instant.now().getEpochSecond() / 3600 + 2) * 3600;
    private final AtomicLong now = new AtomicLong(start);
    private final InstantSource clock = () -> Instant.ofEpochSecond(now.get());
    private final Parts parts = new Parts();
    private final FlakyStore store = new FlakyStore();
    private int apiPort;

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        parts.close();
    }

    @Test
    void outagesOfBillingAndTheMasterAreBilledAfterwardsAndThatOfTheNodeIsNot() throws Exception {
        KubernetesClient admin = install();
        String uid = admin.pods().withName("web").get().getMetadata().getUid();
        int port = FreePorts.one();
        NodeMeter node = parts.keep(new NodeMeter(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                Ipv4Range.of("127.0.0.1"),
                folder.resolve("usage"),
                () -> KEY,
                () -> Map.of(uid, new SentBytes(now.get() * 5000, now.get() * 3, 0)),
                clock));
        KubernetesClient masters = client(SystemNames.MASTERS_GROUP);
        RouterMeter router =
                new RouterMeter(client(SystemNames.INGRESS_GROUP), () -> Map.of("default/web", 1000L), clock);
        Collector collector = parts.keep(new Collector(client(MeteringObjects.BILLING_GROUP), store, port));
        observeWithNewMaster(masters);
        assertThat(folder.resolve("usage")).doesNotExist();
        collect(collector);

        // The node is suspended from second 70 to 100.
        for (int second : List.of(1, 10, 20, 30, 40, 50, 60, 70, 100, 110, 120)) {
            now.set(start + second);
            node.sample();
            if (second >= 110) {
                router.take();
            }
        }
        observeWithNewMaster(masters);
        admin.pods().withName("web").withGracePeriod(0).delete();
        store.failing = true;
        assertThatThrownBy(collector::collect).hasMessage("the database is down");
        store.failing = false;
        collect(collector);

        assertThat(Audit.recompute(start, now.get(), 0, store.all))
                .allMatch(line -> line.workload().equals("pod/web"))
                .extracting(ChargeLine::meter, ChargeLine::quantity, ChargeLine::priceNanos)
                .containsExactly(
                        tuple(Meter.CPU, 90 * 2000L, 1_000_000L),
                        tuple(Meter.MEMORY, 90 * 2048L, 500_000L),
                        tuple(Meter.EGRESS, 2 * 1000L, 10_000_000L),
                        tuple(Meter.REGION, 90 * 3L, 0L));
        assertThat(admin.configMaps().inNamespace(PriceList.NAMESPACE).list().getItems())
                .hasSize(2);
        assertThatThrownBy(() -> new ZoneQueue(client("customers")).observedUntil())
                .hasMessageContaining("forbidden");
    }

    @Test
    void backlogOfSeveralPagesIsCollectedBeforeAPeriodCanClose() throws Exception {
        install();
        int port = FreePorts.one();
        NodeMeter node = parts.keep(new NodeMeter(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                Ipv4Range.of("127.0.0.1"),
                folder.resolve("usage"),
                () -> KEY,
                Map::of,
                clock));
        Collector collector = parts.keep(new Collector(client(MeteringObjects.BILLING_GROUP), store, port));
        KubernetesClient masters = client(SystemNames.MASTERS_GROUP);
        observeWithNewMaster(masters);
        collect(collector);

        for (int step = 0; step < (NodeMeter.MAX_PAGE_RECORDS + 1) * Evidence.WINDOW_SECONDS / 10; step++) {
            now.addAndGet(10);
            node.sample();
        }
        observeWithNewMaster(masters);
        collect(collector);

        assertThat(store.all).filteredOn(Evidence::comesFromNode).hasSize(NodeMeter.MAX_PAGE_RECORDS + 1);
    }

    @Test
    void nodesAndRoutersSplitTheirRowsAtTheEdgesOfTheZonesPeriods() throws Exception {
        PriceList prices = new PriceList(Prices.DEFAULT, 0, 7);
        install().resource(MeteringObjects.prices(prices)).update();
        AtomicInteger reads = new AtomicInteger();
        int port = FreePorts.one();
        NodeMeter node = parts.keep(new NodeMeter(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                Ipv4Range.of("127.0.0.1"),
                folder.resolve("usage"),
                () -> KEY,
                Map::of,
                () -> {
                    reads.incrementAndGet();
                    return Optional.of(prices);
                },
                clock));
        RouterMeter router =
                new RouterMeter(client(SystemNames.INGRESS_GROUP), () -> Map.of("default/web", 1000L), clock);
        Collector collector = parts.keep(new Collector(client(MeteringObjects.BILLING_GROUP), store, port));
        KubernetesClient masters = client(SystemNames.MASTERS_GROUP);
        observeWithNewMaster(masters);
        collect(collector);
        var other = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + NodeMeter.PATH + 0)
                .toURL()
                .openConnection();
        other.setRequestProperty(NodeMeter.PERIOD_HEADER, "3600");
        assertThat(other.getResponseCode()).isEqualTo(HttpURLConnection.HTTP_OK);
        other.disconnect();

        for (int step = 0; step < 20; step++) {
            now.addAndGet(3);
            node.sample();
            router.take();
        }
        observeWithNewMaster(masters);
        collect(collector);

        assertThat(reads).as("once at first, and once for the wrong length").hasValue(2);
        assertThat(store.all.stream().flatMap(batch -> batch.claims().stream()))
                .isNotEmpty()
                .allMatch(row -> row.from() / 7 == (row.to() - 1) / 7);
        assertThat(store.all.stream().flatMap(batch -> batch.deliveries().stream()))
                .isNotEmpty()
                .allMatch(row -> row.from() / 7 == (row.to() - 1) / 7);
    }

    @Test
    void limitsAreChargedFromTheFirstTermOfAnUpgradedMaster() throws IOException {
        KubernetesClient admin = install();
        KubernetesClient masters = client(SystemNames.MASTERS_GROUP);
        ZoneQueue billing = new ZoneQueue(client(MeteringObjects.BILLING_GROUP));
        observeWithNewMaster(masters);
        assertThat(billing.limitsFrom()).isZero();

        admin.configMaps()
                .inNamespace(PriceList.NAMESPACE)
                .withName("checkpoint")
                .edit(stored -> stored.edit().removeFromData("limitsFrom").build());
        assertThat(billing.limitsFrom()).isEqualTo(Long.MAX_VALUE);

        long upgradedAt = now.addAndGet(Evidence.WINDOW_SECONDS);
        observeWithNewMaster(masters);
        now.addAndGet(Evidence.WINDOW_SECONDS);
        observeWithNewMaster(masters);
        assertThat(billing.limitsFrom()).isEqualTo(upgradedAt);
    }

    @Test
    void priceListIsNotPolledUntilBillingIsAnnounced() throws IOException {
        KubernetesClient admin = install();
        var list = admin.resource(MeteringObjects.prices(new PriceList(Prices.DEFAULT, 0, 60)));
        list.delete();
        admin.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(SystemNames.NAMESPACE)
                        .endMetadata()
                        .build())
                .serverSideApply();
        admin.resource(new ZoneSettings("test", "example.test", 443, 80, "").toConfigMap())
                .create();
        PriceListReader reader = new PriceListReader(admin);
        assertThat(reader.read(now.addAndGet(60))).isEmpty();

        list.create();
        assertThat(reader.read(now.addAndGet(60))).isEmpty();
        PriceListReader.announce(admin);

        await().atMost(Duration.ofMinutes(2))
                .until(() -> reader.read(now.addAndGet(60)).isPresent());
    }

    private void observeWithNewMaster(KubernetesClient client) {
        try (ZoneObserver observer = new ZoneObserver(client, () -> true, clock)) {
            await().atMost(Duration.ofMinutes(2)).until(() -> {
                observer.take();
                return new ZoneQueue(client).observedUntil() == now.get();
            });
        }
    }

    private void collect(Collector collector) {
        await().atMost(Duration.ofMinutes(2)).until(() -> {
            collector.collect();
            return collector.completeUntil() == now.get();
        });
    }

    private KubernetesClient install() throws IOException {
        Path certificate = folder.resolve("server.crt");
        Path key = folder.resolve("server.key");
        Path ca = folder.resolve("ca.crt");
        issue("server");
        PemFiles.writeCertificates(ca, List.of(authority.certificate()));
        apiPort = FreePorts.one();
        parts.keep(ApiServer.start(new ApiServerConfig(
                folder.resolve("api"),
                List.of("127.0.0.1:" + apiPort),
                certificate,
                key,
                ca,
                certificate,
                key,
                ca,
                new NodeLabels(List.of(), List.of()))));
        KubernetesClient admin = client("system:masters");
        Definitions.all().forEach(definition -> admin.resource(definition).create());
        MeteringObjects.all().forEach(object -> admin.resource(object).create());
        admin.resource(MeteringObjects.prices(new PriceList(Prices.DEFAULT, 0, 60)))
                .create();
        admin.resourceList("---\n" + OBJECTS).create();
        admin.pods()
                .withName("web")
                .editStatus(pod -> pod.edit()
                        .editOrNewStatus()
                        .withPhase("Running")
                        .withPodIP("127.0.0.1")
                        .endStatus()
                        .build());
        admin.nodes()
                .withName("node-1")
                .editStatus(node -> node.edit()
                        .editOrNewStatus()
                        .addNewAddress("127.0.0.1", "InternalIP")
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus("True")
                        .endCondition()
                        .endStatus()
                        .build());
        return admin;
    }

    private void issue(String group) {
        authority
                .issue(
                        new Subject("test", group),
                        new AlternativeNames(List.of(), List.of(InetAddress.ofLiteral("127.0.0.1"))),
                        Usage.CLIENT_AND_SERVER,
                        Duration.ofDays(1))
                .store(folder.resolve(group + ".crt"), folder.resolve(group + ".key"));
    }

    private KubernetesClient client(String group) {
        issue(group);
        return parts.keep(new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("https://127.0.0.1:" + apiPort)
                        .withNamespace("default")
                        .withRequestTimeout(60_000)
                        .withCaCertFile(folder + "/ca.crt")
                        .withClientCertFile(folder + "/" + group + ".crt")
                        .withClientKeyFile(folder + "/" + group + ".key")
                        .withClientKeyAlgo("EC")
                        .build())
                .build());
    }

    private static final class FlakyStore implements EvidenceStore {
        final Set<Evidence> all = new HashSet<>();
        boolean failing;

        @Override
        public void add(Evidence evidence) {
            if (failing) {
                throw new IllegalStateException("the database is down");
            }
            all.add(evidence);
        }

        @Override
        public long lastSequence(String source) {
            return all.stream()
                    .filter(each -> each.source().equals(source))
                    .mapToLong(Evidence::sequence)
                    .max()
                    .orElse(0);
        }
    }
}
