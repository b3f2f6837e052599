// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.NodeStanding.Capacity;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.api.node.PodResponses;
import net.statemesh.api.node.TrustTier;
import net.statemesh.capacity.proof.Measurement;
import net.statemesh.capacity.proof.Target;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the assessor with its own permissions against an API server. The kubelets and the verifier are simulated. */
class AssessorTest {
    private static final Parts PARTS = new Parts();
    private static final Capacity OFFER = new Capacity(4000, 8L << 30, 0, 0);
    private static KubernetesClient administrator;
    private static KubernetesClient client;

    private final TestView zone = new TestView();
    private final Deque<Runnable> rounds = new ArrayDeque<>();
    private Instant now = Instant.now();
    private boolean leads = true;
    private PodStatus status =
            new PodStatusBuilder().withPhase("Running").withPodIP("127.0.0.2").build();
    private Measurement.Outcome outcome = Measurement.Outcome.MEASURED;
    private long machineMillis = 4000;
    private final Assessor assessor =
            new Assessor(client, this::view, (_, targets) -> measure(targets), rounds::add, () -> now, new Random(1));

    @BeforeAll
    static void startServer(@TempDir Path folder) throws Exception {
        Duration day = Duration.ofDays(1);
        CertificateAuthority authority =
                CertificateAuthority.create("zone", List.of(), day.plus(day), Clock.systemUTC(), new SecureRandom());
        Path ca = folder.resolve("ca.crt");
        PemFiles.writeCertificates(ca, List.of(authority.certificate()));
        String address = "127.0.0.1:" + FreePorts.one();
        List<KubernetesClient> clients = new ArrayList<>();
        for (String group : List.of("system:masters", AssessorManifests.GROUP)) {
            Path certificate = folder.resolve(clients.size() + ".crt");
            Path key = folder.resolve(clients.size() + ".key");
            authority
                    .issue(
                            new Subject("test", group),
                            new AlternativeNames(List.of(), List.of(InetAddress.ofLiteral("127.0.0.1"))),
                            Usage.CLIENT_AND_SERVER,
                            day)
                    .store(certificate, key);
            if (clients.isEmpty()) {
                PARTS.keep(ApiServer.start(new ApiServerConfig(
                        folder.resolve("api"),
                        List.of(address),
                        certificate,
                        key,
                        ca,
                        certificate,
                        key,
                        ca,
                        new NodeLabels(List.of(), List.of()))));
            }
            clients.add(PARTS.keep(new KubernetesClientBuilder()
                    .withConfig(new ConfigBuilder(Config.empty())
                            .withMasterUrl("https://" + address)
                            .withCaCertFile(ca.toString())
                            .withClientCertFile(certificate.toString())
                            .withClientKeyFile(key.toString())
                            .withClientKeyAlgo("EC")
                            .withNamespace("default")
                            .build())
                    .build()));
        }
        administrator = clients.getFirst();
        client = clients.getLast();
        AssessorManifests.all().forEach(object -> administrator.resource(object).serverSideApply());
    }

    @AfterAll
    static void stopServer() {
        PARTS.close();
    }

    @BeforeEach
    void startWithOneNode() {
        administrator
                .pods()
                .inAnyNamespace()
                .resources()
                .forEach(pod -> pod.withGracePeriod(0).delete());
        administrator.nodes().resources().forEach(node -> node.delete());
        join("a");
    }

    @Test
    void honestNodeIsChallengedAtOnceAndPromoted() {
        turn();
        rounds.remove().run();
        assertThat(zone.pods
                        .getFirst()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getResources()
                        .getRequests())
                .isEqualTo(Map.of("cpu", new Quantity("50m"), "memory", new Quantity("0")));
        turn();
        assertThat(NodeStanding.of(node("a")).proven()).isEqualTo(OFFER);

        challenge(1);
        assertThat(TrustTier.of(node("a"))).isEqualTo(TrustTier.MEASURED);
        assertThat(view().orElseThrow().challengePods()).isEmpty();
        String uid = node("a").getMetadata().getUid();
        assertThat(administrator.v1().events().list().getItems())
                .filteredOn(event -> uid.equals(event.getInvolvedObject().getUid()))
                .extracting(Event::getReason)
                .containsExactlyInAnyOrder("ChallengePassed", "ChallengePassed", "StandingChanged");
    }

    @Test
    void secondIdentityOnAMachineMakesBothFail() {
        challenge(2);
        join("b");
        challenge(4);

        assertThat(List.of(node("a"), node("b"))).allSatisfy(node -> {
            assertThat(TrustTier.of(node)).isEqualTo(TrustTier.PROBATION);
            assertThat(NodeStanding.of(node).failure()).contains("2000m of 4000m");
        });
    }

    @Test
    @Tag("slow")
    void nodeThatRefusesThePodsFails() {
        status = new PodStatusBuilder()
                .withPhase("Failed")
                .withReason("OutOfcpu")
                .build();
        challenge(4);

        assertThat(NodeStanding.of(node("a")).failure()).contains("did not start (OutOfcpu)");
    }

    @Test
    void faultsOfTheZoneCountAgainstNobody() {
        machineMillis = 0;
        outcome = Measurement.Outcome.VERIFIER_FAILED;
        challenge(1);

        outcome = Measurement.Outcome.UNREACHABLE;
        nextRound().run();
        leads = false;
        turn();
        turn();
        leads = true;
        zone.image = Optional.empty();
        turn();
        turn();

        assertThat(rounds).isEmpty();
        assertThat(zone.pods).isEmpty();
        assertThat(NodeStanding.of(node("a"))).isEqualTo(NodeStanding.NEW);
    }

    /** The clock stands still, so a round that waits for the pod would never end. */
    @Test
    @Timeout(60)
    @Tag("slow")
    void roundDoesNotWaitForANodeThatHasGoneDown() {
        status = new PodStatusBuilder().withPhase("Pending").build();
        turn();
        administrator
                .nodes()
                .withName("a")
                .editStatus(node -> node.edit()
                        .withStatus(TestView.node("a", false).getStatus())
                        .build());
        rounds.remove().run();
        turn();

        assertThat(NodeStanding.of(node("a")).challenges()).isEmpty();
    }

    @Test
    void drainExcusesFailuresButTheGrantLapses() {
        challenge(1);
        administrator.nodes().withName("a").edit(TestView::drained);
        machineMillis = 0;
        challenge(4);
        assertThat(NodeStanding.serves(node("a"))).isTrue();

        now = now.plus(Duration.ofHours(1));
        challenge(1);
        assertThat(NodeStanding.serves(node("a"))).isFalse();
        assertThat(NodeStanding.of(node("a")).failing()).isFalse();
    }

    @Test
    void podThatArrivesDuringAChallengeLowersWhatIsRequired() {
        machineMillis = 1000;
        nextRound().run();
        administrator.resource(TestView.customer("a", "3", "3", "1Gi")).create();
        turn();

        assertThat(NodeStanding.of(node("a")).streak()).isEqualTo(1);
    }

    @Test
    void nodeThatIsVouchedForDuringAChallengeStaysSo() {
        challenge(1);
        nextRound().run();
        administrator
                .nodes()
                .withName("a")
                .edit(node -> node.edit()
                        .editMetadata()
                        .addToLabels(TrustTier.LABEL, "vouched")
                        .endMetadata()
                        .build());
        IntStream.range(0, 4).forEach(_ -> turn());

        assertThat(TrustTier.of(node("a"))).isEqualTo(TrustTier.VOUCHED);
        assertThat(rounds).isEmpty();
    }

    @Test
    @Tag("slow")
    void nodeWithSilentPodsFailsAlthoughItPassesChallenges() {
        zone.responses = new PodResponses(0, 1, 0);
        challenge(8);
        assertThat(NodeStanding.of(node("a")).failure()).contains("do not respond");

        zone.responses = PodResponses.NONE;
        challenge(3);
        assertThat(NodeStanding.serves(node("a"))).isTrue();
    }

    @Test
    void grantExpiresWithoutTheAssessorAndAChallengeRenewsIt() {
        now = now.minus(Duration.ofHours(2));
        challenge(1);
        assertThat(NodeStanding.of(node("a")).servesAt(now.plusSeconds(3599))).isTrue();
        assertThat(NodeStanding.of(node("a")).servesAt(now.plusSeconds(3600))).isFalse();
        assertThat(NodeStanding.serves(node("a"))).isFalse();

        now = now.plus(Duration.ofHours(2));
        challenge(1);
        assertThat(NodeStanding.serves(node("a"))).isTrue();
    }

    @Test
    void challengesFollowTheIntervalOfTheZoneAndAShorterOneAppliesAtOnce() {
        String often = zone.terms;
        zone.terms = OpenTerms.DEFAULT.text();
        challenge(1);
        IntStream.range(0, 6).forEach(_ -> turn());
        assertThat(rounds)
                .as("the rounds within a minute at an interval of an hour")
                .isEmpty();

        zone.terms = often;
        turn();
        assertThat(rounds).hasSize(1);
    }

    @Test
    void damagedTermsSuspendVerdictsUntilTheyAreRepaired() {
        String terms = zone.terms;
        nextRound().run();
        zone.terms = "{}";
        IntStream.range(0, 4).forEach(_ -> turn());
        assertThat(rounds).isEmpty();
        assertThat(NodeStanding.of(node("a")).challenges()).isEmpty();

        zone.terms = terms;
        challenge(1);
        assertThat(NodeStanding.serves(node("a"))).isTrue();
    }

    private void challenge(int times) {
        for (int i = 0; i < times; i++) {
            nextRound().run();
            turn();
        }
    }

    private Runnable nextRound() {
        for (int i = 0; i < 3 && rounds.isEmpty(); i++) {
            turn();
        }
        return rounds.remove();
    }

    private void turn() {
        now = now.plus(Assessor.MAX_GAP);
        var _ = assessor.take();
    }

    private Optional<ZoneView> view() {
        zone.nodes = administrator.nodes().list().getItems();
        zone.pods = administrator.pods().inAnyNamespace().list().getItems();
        zone.pods.forEach(pod -> pod.setStatus(status));
        return leads ? Optional.of(zone) : Optional.empty();
    }

    /** All targets share one machine's CPU. */
    private List<Measurement> measure(List<Target> targets) {
        return targets.stream()
                .map(target -> new Measurement(
                        outcome,
                        new Capacity(
                                machineMillis / targets.size(), target.asked().memoryBytes(), 0, 0),
                        0,
                        ""))
                .toList();
    }

    private static void join(String name) {
        Node node = TestView.node(name, true);
        node.getMetadata().setLabels(Map.of(TrustTier.LABEL, "probation", TrustTier.SUBNET_LABEL, "home"));
        administrator.resource(node).create();
        administrator.resource(node).updateStatus();
    }

    private static Node node(String name) {
        return administrator.nodes().withName(name).require();
    }
}
