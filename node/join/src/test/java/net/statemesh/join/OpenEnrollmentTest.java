// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.api.node.TrustTier;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.join.client.EnrollmentClient;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.grant.ApplicantReview;
import net.statemesh.join.grant.Applications;
import net.statemesh.join.grant.Bonds;
import net.statemesh.join.grant.GrantRoles;
import net.statemesh.join.grant.GrantStore;
import net.statemesh.join.grant.MachineEntry;
import net.statemesh.join.grant.MeshGrants;
import net.statemesh.join.grant.NodeTerms;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.EnrollmentEndpoint;
import net.statemesh.join.protocol.EnrollmentJson;
import net.statemesh.join.protocol.InvitationToken;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.join.protocol.UpgradeReport;
import net.statemesh.mesh.membership.Membership;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Applicants use two enrollment services that share an API server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpenEnrollmentTest {
    private static final BigInteger BOND = BigInteger.TEN;
    private static final long BLOCK = 100;
    private static final Bonds.Seen NONE = new Bonds.Seen(BLOCK, "", BigInteger.ZERO, false);

    private final Map<String, Bonds.Seen> bonds = new ConcurrentHashMap<>();
    private final AtomicInteger machines = new AtomicInteger();
    private Path root;
    private TestZone zone;
    private KubernetesClient service;
    private OpenTerms terms;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        root = folder;
        zone = new TestZone(folder);
        service = zone.clientOf(GrantRoles.ENROLLMENT_GROUP);
    }

    @AfterAll
    void stop() {
        zone.close();
    }

    @BeforeEach
    void reset() {
        zone.administrator.configMaps().inNamespace(GrantRoles.NAMESPACE).delete();
        zone.administrator.nodes().delete();
        zone.advance(Duration.ofHours(1));
        zone.chain.set(key -> bonds.getOrDefault(key, NONE));
        open(10, 10, 10);
    }

    @Test
    void applicantIsOnProbationUntilTheAdministratorVouches() throws Exception {
        Machine machine = new Machine(1);
        NodeAssignment grant = machine.join("garage");

        assertThat(grant.allocatable()).isEqualTo(new Allocatable(2000, 1L << 30));
        assertThat(node("garage").getMetadata().getLabels())
                .containsEntry(TrustTier.LABEL, "probation")
                .containsEntry(TrustTier.OWNER_LABEL, machine.owner)
                .containsEntry(Labels.OPERATOR, machine.owner)
                .containsKey(TrustTier.SUBNET_LABEL)
                .doesNotContainKeys(Labels.NODE_CLASS, Labels.NODE_GPU);
        assertThat(node("garage").getSpec().getTaints())
                .extracting(taint -> taint.getKey() + ":" + taint.getEffect())
                .contains(TrustTier.TAINT + ":NoSchedule");
        assertThat(machine.renew(grant)).contains(TrustTier.UNVOUCHED_GROUP);
        assertThatThrownBy(() -> termsForEarlierReleases("garage")).isInstanceOf(IOException.class);

        zone.nodes.vouch("garage");

        assertThat(TrustTier.of(node("garage"))).isEqualTo(TrustTier.VOUCHED);
        assertThat(node("garage").getSpec().getTaints())
                .noneMatch(taint -> taint.getKey().equals(TrustTier.TAINT));
        assertThat(machine.renew(grant)).doesNotContain(TrustTier.UNVOUCHED_GROUP);
        assertThat(termsForEarlierReleases("garage").id()).isEqualTo(grant.id());
    }

    @Test
    void discoveryTrustsOnlyAServerOfTheNamedAuthority() throws Exception {
        CertificateAuthority other = TestZone.authority(Clock.systemUTC());
        Messages.Terms offered = discover(zone.servers, zone.authority);
        assertThat(offered.terms()).isEqualTo(terms);
        assertThat(offered.prices()).isEmpty();

        assertRefused(EnrollmentErrors.UNAVAILABLE, () -> discover(zone.servers, other));
        URI impostor = zone.serve(other, GrantRoles.ENROLLMENT_GROUP);
        assertRefused(EnrollmentErrors.UNAVAILABLE, () -> discover(List.of(impostor), zone.authority));
    }

    @Test
    void endpointFitsTheRegistryAndMalformedOnesAreIgnored() {
        EnrollmentEndpoint endpoint = EnrollmentEndpoint.of(
                Collections.nCopies(9, URI.create("https://[2001:db8::1]:7443")),
                List.of(zone.authority.certificate(), zone.publicAuthority.certificate()));
        String fingerprint = "/" + "a".repeat(64);

        assertThat(endpoint.servers()).hasSize(6);
        assertThat(EnrollmentEndpoint.in(List.of(
                        "enroll://",
                        "enroll://," + fingerprint,
                        "enroll://192.0.2.1:99999" + fingerprint,
                        endpoint.toString())))
                .contains(endpoint);
    }

    @Test
    void utilizationCountsThePodsOfCustomers() throws Exception {
        new Machine(1).join("busy");
        makeServing("busy");
        for (Map<String, String> labels : List.of(Map.of(Labels.PROJECT, "shop"), Map.<String, String>of())) {
            zone.administrator
                    .resource(new PodBuilder()
                            .withNewMetadata()
                            .withNamespace(SystemNames.NAMESPACE)
                            .withGenerateName("pod-")
                            .withLabels(labels)
                            .endMetadata()
                            .withNewSpec()
                            .withNodeName("busy")
                            .addNewContainer()
                            .withName("main")
                            .withImage("image")
                            .withNewResources()
                            .addToRequests("cpu", new Quantity("500m"))
                            .endResources()
                            .endContainer()
                            .endSpec()
                            .build())
                    .create();
        }
        assertThat(discover(zone.servers, zone.authority).utilization())
                .isEqualTo(new Messages.Utilization(0.25, 0.25, 1, 1));
    }

    @Test
    void applicantHasNoGrantAndNoOperationOfAMember() {
        Machine machine = new Machine(1);
        Messages.Invited invited = machine.apply("waiting");
        String id = entry("waiting").terms().orElseThrow().id();
        NodeAssignment claimed = new NodeAssignment(id, "waiting", "10.32.4.1", "", Allocatable.DEFAULT_LIMIT);

        List.<ThrowingCallable>of(
                        () -> machine.renew(claimed),
                        () -> machine.leave(claimed),
                        () -> machine.client.setWebhook(claimed, "", machine.key),
                        () -> machine.client.edgeProfile(claimed, machine.key),
                        () -> machine.client.publishEdge(claimed, machine.key),
                        () -> machine.client.issueHost(claimed, AlternativeNames.NONE, machine.key),
                        () -> machine.client.report(
                                new UpgradeReport("waiting", id, "", "", UpgradeReport.Step.START, ""), machine.key),
                        () -> new Machine(1).enroll(invited))
                .forEach(call -> assertRefused(EnrollmentErrors.OTHER_KEY, call));
        assertThat(entry("waiting").grant()).isEmpty();
        assertThat(node("waiting")).isNull();
    }

    @Test
    void bondMustBeLockedByTheOwnerUntilTheGrant() {
        Machine machine = new Machine(1);
        Bonds.Seen valid = bonds.get(machine.address);
        for (Bonds.Seen wrong : List.of(
                NONE,
                new Bonds.Seen(BLOCK, machine.owner, BigInteger.ONE, true),
                new Bonds.Seen(BLOCK, machine.owner, BOND, false),
                new Bonds.Seen(BLOCK, new Machine(2).owner, BOND, true))) {
            bonds.put(machine.address, wrong);
            assertRefused(EnrollmentErrors.NO_BOND, () -> machine.apply(""));
        }
        machine.client.terms(new Messages.Inquiry("", "", machine.owner));
        assertThat(zone.administrator
                        .configMaps()
                        .inNamespace(GrantRoles.NAMESPACE)
                        .list()
                        .getItems())
                .noneMatch(stored -> stored.getMetadata().getName().matches("(node|applications).*"));

        bonds.put(machine.address, valid);
        Messages.Invited invited = machine.apply("");
        bonds.remove(machine.address);
        assertRefused(EnrollmentErrors.NO_BOND, () -> machine.enroll(invited));
        stopChain();
        assertRefused(EnrollmentErrors.UNAVAILABLE, () -> new Machine(1).apply(""));
    }

    @Test
    void closedZoneServesOnlyItsMembers() throws Exception {
        Machine member = new Machine(1);
        NodeAssignment grant = member.join("");
        store(terms.closed().text());

        assertThat(member.join("")).isEqualTo(grant);
        assertRefused(EnrollmentErrors.CLOSED, () -> new Machine(2).apply(""));
        store("{}");
        assertRefused(EnrollmentErrors.CLOSED, () -> member.client.terms(Messages.Inquiry.ANONYMOUS));
    }

    @Test
    void applicantCannotTakeAnotherMachinesName() throws Exception {
        zone.nodes.invite(
                "invited", NodeTerms.of(InvitationToken.random(), zone.now.get(), "", Map.of(), Allocatable.LARGEST));
        zone.administrator
                .resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName("existing")
                        .endMetadata()
                        .build())
                .create();
        Machine other = new Machine(2);
        other.leave(other.join("left"));
        other.apply("applied");

        for (String name : List.of("invited", "existing", "left", "applied", "control-4", "node-0123456789")) {
            assertRefused(EnrollmentErrors.NAME_TAKEN, () -> new Machine(1).apply(name));
        }
    }

    @ParameterizedTest
    @CsvSource({"2,10,10", "10,2,10", "10,10,2"})
    void limitsHoldWhenServicesRace(int perOwner, int perSubnet, int inZone) throws Exception {
        open(perOwner, perSubnet, inZone);
        List<Callable<String>> attempts = Stream.generate(() -> new Machine(1))
                .limit(6)
                .<Callable<String>>map(machine -> () -> {
                    try {
                        machine.applyFrom("192.0.2." + machine.number);
                        return "accepted";
                    } catch (StateMeshException e) {
                        assertThat(e.code()).isEqualTo(EnrollmentErrors.LIMIT_REACHED);
                        return "refused";
                    }
                })
                .toList();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(attempts).stream()
                            .map(result -> result.resultNow())
                            .filter("accepted"::equals))
                    .hasSize(2);
        }
    }

    @Test
    void limitsApplyToEachOwnerAndSubnetOutsideTheZone() {
        open(1, 1, 10);
        new Machine(1).applyFrom("192.0.2.1");
        new Machine(2).applyFrom("2001:db8:1:1::1");

        assertRefused(EnrollmentErrors.LIMIT_REACHED, () -> new Machine(3).applyFrom("2001:db8:1:2::1"));
        assertRefused(EnrollmentErrors.LIMIT_REACHED, () -> new Machine(1).applyFrom("198.51.100.1"));
        assertRefused(EnrollmentErrors.INVALID, () -> new Machine(3).applyFrom("10.33.0.5"));
        new Machine(3).applyFrom("198.51.100.1");
    }

    @Test
    void cyclingIsLimitedAndDoesNotReviveCertificates() throws Exception {
        open(1, 10, 10);
        Machine machine = new Machine(1);
        String name = "node-" + machine.address.substring(2, 12);
        for (String suffix : List.of("", "-2", "-3")) {
            NodeAssignment grant = machine.join("");
            assertThat(grant.name()).isEqualTo(name + suffix);
            machine.leave(grant);
        }
        assertThat(new GrantStore(service).revokedGroups()).hasSize(3);
        assertRefused(EnrollmentErrors.LIMIT_REACHED, () -> machine.apply(""));

        zone.advance(Duration.ofDays(1));
        assertThat(machine.join("").name()).isEqualTo(name);
        zone.advance(Duration.ofDays(2));
        zone.nodes.prune();
        assertThat(new GrantStore(service).find(name + "-2")).isEmpty();
    }

    @Test
    void applicantsCannotGrowTheRevocationsThatTheMeshKeeps() throws Exception {
        Machine leaver = new Machine(1);
        leaver.leave(leaver.join("left"));
        Machine lapsed = new Machine(2);
        lapsed.join("lapsed");
        bonds.remove(lapsed.address);
        review();
        NodeAssignment banned = new Machine(3).join("banned");
        zone.nodes.revoke("banned", "abuse");
        Machine trusted = new Machine(4);
        NodeAssignment vouched = trusted.join("vouched");
        zone.nodes.vouch("vouched");
        trusted.leave(vouched);

        CompletableFuture<Membership> seen = new CompletableFuture<>();
        try (AutoCloseable _ =
                new MeshGrants(service, net.statemesh.mesh.membership.SigningKey.generate()).watch(seen::complete)) {
            Membership mesh = seen.get(1, TimeUnit.MINUTES);
            assertThat(mesh.grants()).isEmpty();
            assertThat(mesh.revoked()).containsExactlyInAnyOrder(banned.id(), vouched.id());
        }
        CompletableFuture<Membership> denied = new CompletableFuture<>();
        try (AutoCloseable _ = MeshGrants.watch(new GrantStore(service), denied::complete)) {
            assertThat(denied.get(1, TimeUnit.MINUTES).revoked()).hasSize(4);
        }
    }

    @Test
    void administratorsRevocationBansTheKeyAndTheOwner() throws Exception {
        Machine machine = new Machine(1);
        NodeAssignment grant = machine.join("banned");
        zone.nodes.revoke("banned", "abuse");
        machine.leave(grant);
        zone.advance(Duration.ofDays(100));
        zone.nodes.prune();

        assertRefused(EnrollmentErrors.REVOKED, () -> new Machine(1).apply(""));
        assertRefused(
                EnrollmentErrors.REVOKED,
                () -> machine.client.apply(new Messages.Apply("", new Machine(2).owner), machine.key));
    }

    @Test
    void reviewRevokesOnlyABondThatIsKnownToBeWithdrawn() throws Exception {
        new Machine(1).join("bonded");
        zone.chain.set(_ -> new Bonds.Seen(BLOCK - 1, "", BigInteger.ZERO, false));
        review();
        stopChain();
        assertThatThrownBy(this::review).isInstanceOf(StateMeshException.class);
        assertThat(reason("bonded")).isEmpty();

        zone.chain.set(_ -> NONE);
        review();
        assertThat(reason("bonded")).isEqualTo("its bond was withdrawn");
        assertThat(node("bonded")).isNull();
    }

    @Test
    @Tag("slow")
    void reviewRevokesIdleMachinesButDoesNotCountAnOutageOfTheZone() throws Exception {
        new Machine(1).apply("unfinished");
        new Machine(1).join("gone");
        new Machine(1).join("serving");
        makeServing("serving");
        review();
        assertThat(reason("unfinished")).isEmpty();

        zone.advance(Duration.ofDays(10));
        for (int hour = 1; hour < 72; hour++) {
            review();
            zone.advance(Duration.ofHours(1));
        }
        assertThat(reason("unfinished")).contains("expired");
        assertThat(reason("gone")).isEmpty();
        review();
        assertThat(reason("gone")).contains("72 hours");
        assertThat(reason("serving")).isEmpty();
    }

    private Messages.Terms discover(List<URI> servers, CertificateAuthority authority) {
        return EnrollmentClient.discover(
                        EnrollmentEndpoint.of(servers, List.of(authority.certificate())), zone.now::get)
                .terms(Messages.Inquiry.ANONYMOUS);
    }

    private void makeServing(String name) {
        NodeStanding proven = new NodeStanding(new NodeStanding.Capacity(2000, 1, 1, 1), "", 1, 1, 0, List.of());
        Node node = zone.administrator
                .resource(node(name)
                        .edit()
                        .editMetadata()
                        .addToAnnotations(NodeStanding.ANNOTATION, proven.text())
                        .endMetadata()
                        .build())
                .update();
        zone.administrator
                .resource(node.edit()
                        .withNewStatus()
                        .addToAllocatable("cpu", new Quantity("2"))
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus("True")
                        .endCondition()
                        .endStatus()
                        .build())
                .updateStatus();
    }

    private void stopChain() {
        zone.chain.set(_ -> {
            throw EnrollmentErrors.error(EnrollmentErrors.INVALID, "the chain node is down.");
        });
    }

    private void review() {
        new ApplicantReview(service, zone.chain.get(), zone.now::get).run();
    }

    private void open(int perOwner, int perSubnet, int inZone) {
        terms = new OpenTerms(true, BOND, perOwner, perSubnet, inZone, 100, 2000, 1L << 30, 15, 2, 100_000);
        store(terms.text());
    }

    private void store(String text) {
        zone.administrator
                .configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .edit(settings -> settings.edit().addToData(OpenTerms.KEY, text).build());
    }

    private NodeTerms termsForEarlierReleases(String name) throws IOException {
        return EnrollmentJson.read(entry(name).stored().getData().get("terms"), NodeTerms.class);
    }

    private String reason(String name) {
        return entry(name).revocation().map(MachineEntry.Revocation::reason).orElse("");
    }

    private MachineEntry entry(String name) {
        return new GrantStore(service).find(name).orElseThrow();
    }

    private Node node(String name) {
        return service.nodes().withName(name).get();
    }

    private static void assertRefused(ErrorCode code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        e -> assertThat(e.code()).as(e.sentence()).isEqualTo(code));
    }

    /** A machine with a locked bond. */
    private final class Machine {
        final int number = machines.incrementAndGet();
        final SigningKey key = SigningKey.of(Word.of(number));
        final String address = key.address().toString();
        final NodeFolder folder = new NodeFolder(root.resolve("machine-" + number));
        final EnrollmentClient client = new EnrollmentClient(
                List.of(zone.servers.get(number % 2)), zone.authority.certificate(), zone.now::get);
        final String owner;

        Machine(int account) {
            owner = "0x%040x".formatted(account);
            bonds.put(address, new Bonds.Seen(BLOCK, owner, BOND, true));
        }

        Messages.Invited apply(String name) {
            return client.apply(new Messages.Apply(name, owner), key);
        }

        void applyFrom(String source) {
            new Applications(service, zone.chain.get(), zone.now::get)
                    .accept(
                            new Applications.Request("", address, owner, InetAddress.ofLiteral(source)),
                            terms,
                            TestZone.PROFILE.addresses());
        }

        NodeAssignment join(String name) throws IOException {
            return enroll(apply(name));
        }

        NodeAssignment enroll(Messages.Invited invited) throws IOException {
            Messages.Enroll request = new Messages.Enroll(
                    invited.name(),
                    invited.token(),
                    folder.certificateRequest(),
                    Base64.getEncoder().encodeToString(new Word(number, 7, 7, 7).toBytes()),
                    Allocatable.LARGEST,
                    Map.of(Labels.NODE_CLASS, "datacenter", Labels.NODE_GPU, "8", TrustTier.LABEL, "vouched"));
            return folder.store(client.enroll(request, key), Instant.now()).grant();
        }

        /** Returns the subject of the certificate that the machine then uses. */
        String renew(NodeAssignment grant) throws IOException {
            folder.store(
                    client.renew(new Messages.Renew(grant.name(), grant.id(), folder.certificateRequest()), key),
                    Instant.now());
            return Identity.load(folder.clientCertificate(), folder.key())
                    .subject()
                    .toString();
        }

        void leave(NodeAssignment grant) {
            client.leave(new Messages.Leave(grant.name(), grant.id()), key);
        }
    }
}
