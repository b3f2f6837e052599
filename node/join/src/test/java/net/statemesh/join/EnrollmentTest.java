// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Subject;
import net.statemesh.join.client.ApiBalancer;
import net.statemesh.join.client.EnrollmentClient;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.grant.GrantRoles;
import net.statemesh.join.grant.GrantStore;
import net.statemesh.join.grant.MeshGrants;
import net.statemesh.join.grant.NodeTerms;
import net.statemesh.join.grant.NodeWebhooks;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.EnrollmentJson;
import net.statemesh.join.protocol.InvitationToken;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.join.protocol.SignedRequest;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.WireGuardKey;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real clients enroll over TLS with two services that share an API server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EnrollmentTest {
    private static final Allocatable OFFER = new Allocatable(8000, 16L << 30);

    private final AtomicInteger machines = new AtomicInteger();
    private Path root;
    private TestZone zone;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        root = folder;
        zone = new TestZone(folder);
    }

    @AfterAll
    void stop() {
        zone.close();
    }

    @Test
    void theNodeGetsTheAdministratorsTermsAndOnlyHardwareLabelsOfItsOwn() throws Exception {
        InvitationToken token = InvitationToken.random();
        zone.nodes.invite(
                "terms",
                NodeTerms.of(
                        token,
                        inOneHour(),
                        "",
                        Map.of(Labels.OPERATOR, "acme", Labels.NODE_CLASS, "lite"),
                        new Allocatable(2000, 64L << 30)));
        Machine machine = new Machine();
        machine.labels = Map.of(Labels.NODE_CLASS, "datacenter", Labels.NODE_PROJECT, "bank", Labels.NODE_DISK, "nvme");

        NodeAssignment grant = machine.enroll("terms", token).grant();

        Node node = node("terms").orElseThrow();
        assertThat(node.getMetadata().getLabels())
                .containsEntry(Labels.OPERATOR, "acme")
                .containsEntry(Labels.NODE_CLASS, "lite")
                .containsEntry(Labels.NODE_DISK, "nvme")
                .containsEntry(Labels.NODE_KEY, machine.address())
                .doesNotContainKey(Labels.NODE_PROJECT);
        assertThat(node.getSpec().getPodCIDR()).isEqualTo(grant.podRange());
        assertThat(grant.allocatable()).isEqualTo(new Allocatable(2000, 16L << 30));
        assertThat(TestZone.PROFILE.addresses().control().contains(Ipv4Range.of(grant.address())))
                .isFalse();
        assertThat(new GrantStore(zone.administrator)
                        .find("terms")
                        .orElseThrow()
                        .toString())
                .contains(token.hash())
                .doesNotContain(token.secret());
    }

    @Test
    void certificatesFollowTheGrantAndAreReplacedWhenTwoThirdsHaveExpired() throws Exception {
        Machine machine = new Machine();
        NodeFolder folder = machine.folder;
        NodeAssignment grant = folder.store(machine.enroll("renewing", invite("renewing")), Instant.now())
                .grant();
        Identity first = Identity.load(folder.clientCertificate(), folder.key());
        assertThat(first.subject())
                .isEqualTo(new Subject(
                        "system:node:renewing",
                        "system:nodes",
                        "statemesh:address:" + grant.address(),
                        "statemesh:pod-range:" + grant.podRange(),
                        "statemesh:grant:" + grant.id()));
        assertThat(first.certificate().getNotAfter().toInstant())
                .isBefore(Instant.now().plus(Duration.ofHours(13)));
        assertThat(Identity.load(folder.servingCertificate(), folder.key())
                        .certificate()
                        .getSubjectAlternativeNames())
                .containsExactly(List.of(7, grant.address()));

        zone.advance(Duration.ofDays(400));
        folder.store(machine.renew(grant), Instant.now().plus(Duration.ofHours(7)));
        assertThat(Identity.load(folder.clientCertificate(), folder.key())).isEqualTo(first);
        folder.store(machine.renew(grant), Instant.now().plus(Duration.ofHours(9)));
        assertThat(Identity.load(folder.clientCertificate(), folder.key())).isNotEqualTo(first);

        assertFails(() -> new Machine().renew(grant), EnrollmentErrors.OTHER_KEY, "no such grant");
    }

    @Test
    void anInvitationAdmitsOneKeyUnderOneNameAndThatKeyCanResumeAfterTheExpiry() throws Exception {
        InvitationToken token = invite("single");
        invite("neighbor");
        Machine first = new Machine();
        assertFails(() -> first.enroll("neighbor", token), EnrollmentErrors.UNKNOWN_INVITATION, "does not know");
        NodeAssignment grant = first.enroll("single", token).grant();

        assertFails(() -> new Machine().enroll("single", token), EnrollmentErrors.OTHER_KEY, "already used");
        assertFails(() -> invite("single"), EnrollmentErrors.NAME_TAKEN, "already has");
        zone.advance(Duration.ofDays(2));
        assertThat(first.enroll("single", token).grant()).isEqualTo(grant);
    }

    @Test
    void aRepeatedRequestDoesNotUndoAKeyRotation() throws Exception {
        InvitationToken token = invite("replayed");
        Machine machine = new Machine();
        NodeAssignment grant = machine.enroll("replayed", token).grant();
        WireGuardKey rotated = new Machine().meshKey;
        new MeshGrants(zone.administrator, net.statemesh.mesh.membership.SigningKey.generate())
                .rotateKey("replayed", machine.meshKey, rotated);

        assertThat(machine.enroll("replayed", token).grant()).isEqualTo(grant);
        assertThat(new GrantStore(zone.administrator)
                        .find("replayed")
                        .orElseThrow()
                        .grant())
                .map(Grant::wireGuardKey)
                .contains(rotated);
    }

    @Test
    void anEnrollmentThatStoppedBeforeItsGrantWasStoredResumesWithTheSameAddress() throws Exception {
        InvitationToken token = invite("halfway");
        Machine machine = new Machine();
        NodeAssignment grant = machine.enroll("halfway", token).grant();
        zone.administrator
                .configMaps()
                .inNamespace(GrantRoles.NAMESPACE)
                .withName("halfway")
                .edit(map -> map.edit().removeFromData("grant").build());

        assertThat(machine.enroll("halfway", token).grant()).isEqualTo(grant);
    }

    @Test
    void concurrentMachinesNeverShareAnInvitationOrAnAddress() throws Exception {
        List<Callable<NodeAssignment>> attempts = new ArrayList<>();
        for (String name : List.of("race-a", "race-b", "race-c")) {
            InvitationToken token = invite(name);
            for (Machine machine : List.of(new Machine(), new Machine())) {
                attempts.add(() -> machine.enroll(name, token).grant());
            }
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<NodeAssignment> grants = threads.invokeAll(attempts).stream()
                    .filter(attempt -> attempt.state() == Future.State.SUCCESS)
                    .map(Future::resultNow)
                    .toList();
            assertThat(grants).extracting(NodeAssignment::name).containsExactly("race-a", "race-b", "race-c");
            assertThat(grants).extracting(NodeAssignment::address).doesNotHaveDuplicates();
            assertThat(grants).extracting(NodeAssignment::podRange).doesNotHaveDuplicates();
        }
    }

    @Test
    void replacedExpiredAndWithdrawnInvitationsAreNamed() {
        InvitationToken replaced = invite("late");
        InvitationToken token = invite("late");
        Machine machine = new Machine();
        assertFails(() -> machine.enroll("late", replaced), EnrollmentErrors.UNKNOWN_INVITATION, "replaced");
        zone.advance(Duration.ofHours(1));
        assertFails(() -> machine.enroll("late", token), EnrollmentErrors.EXPIRED, "expired at " + zone.now.get());
        zone.nodes.revoke("late", "sent to the wrong person");
        assertFails(() -> machine.enroll("late", token), EnrollmentErrors.REVOKED, "sent to the wrong person");
        assertThat(node("late")).isEmpty();
    }

    @Test
    void aClonedMeshKeyOrABadLabelLeavesTheInvitationUnused() throws Exception {
        Machine original = new Machine();
        original.enroll("original", invite("original"));
        InvitationToken token = invite("clone");
        Machine clone = new Machine();
        clone.meshKey = original.meshKey;
        assertFails(() -> clone.enroll("clone", token), EnrollmentErrors.INVALID, "WireGuard key");
        Machine mislabeled = new Machine();
        mislabeled.labels = Map.of(Labels.NODE_DISK, "two words");
        assertFails(() -> mislabeled.enroll("clone", token), EnrollmentErrors.INVALID, "two words");

        assertThat(new Machine().enroll("clone", token).grant().name()).isEqualTo("clone");
    }

    @Test
    void theMeshFollowsEnrollmentRotationAndRevocationAndTheNodeCannotReturn() throws Exception {
        List<Membership> seen = new CopyOnWriteArrayList<>();
        MeshGrants source = new MeshGrants(
                zone.clientOf(GrantRoles.MESH_GROUP), net.statemesh.mesh.membership.SigningKey.generate());
        InvitationToken token = invite("revoked");
        Machine machine = new Machine();
        try (AutoCloseable _ = source.watch(seen::add)) {
            NodeAssignment grant = machine.enroll("revoked", token).grant();
            WireGuardKey rotated = new Machine().meshKey;
            source.rotateKey("revoked", machine.meshKey, rotated);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !seen.isEmpty()
                            && seen.getLast().grants().stream()
                                    .map(Grant::wireGuardKey)
                                    .anyMatch(rotated::equals));

            zone.nodes.revoke("revoked", "it was stolen");

            assertThat(new GrantStore(zone.administrator).revokedGroups()).contains("statemesh:grant:" + grant.id());

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> seen.getLast().revoked().contains(grant.id()));
            assertThat(seen.getLast().grants()).extracting(Grant::name).doesNotContain("revoked");
            assertThat(seen).extracting(Membership::version).isSorted().doesNotHaveDuplicates();
            assertFails(() -> machine.renew(grant), EnrollmentErrors.REVOKED, "it was stolen");
            assertFails(() -> machine.enroll("revoked", token), EnrollmentErrors.REVOKED, "it was stolen");
            assertThat(node("revoked")).isEmpty();
        }
    }

    @Test
    void aNameStaysWithItsKeyUntilTheLastCertificateHasExpired() throws Exception {
        Machine machine = new Machine();
        NodeAssignment old = machine.enroll("reused", invite("reused")).grant();
        Messages.Leave leave = new Messages.Leave(old.name(), old.id());
        machine.client.leave(leave, machine.key);
        assertFails(() -> invite("reused"), EnrollmentErrors.NAME_TAKEN, "valid certificate until");

        InvitationToken reserved = invite("reused", machine.address());
        assertFails(() -> invite("reused"), EnrollmentErrors.NAME_TAKEN, "valid certificate until");
        assertFails(() -> new Machine().enroll("reused", reserved), EnrollmentErrors.OTHER_KEY, "reserved");
        assertThat(machine.enroll("reused", reserved).grant().id()).isNotEqualTo(old.id());
        assertFails(() -> machine.client.leave(leave, machine.key), EnrollmentErrors.OTHER_KEY, "no such grant");

        zone.nodes.revoke("reused", "it is replaced");
        zone.advance(Duration.ofHours(13));
        assertThat(new Machine().enroll("reused", invite("reused")).grant().address())
                .isEqualTo(old.address());
    }

    @Test
    void aMachineCannotRecreateItsDeletedNode() throws Exception {
        InvitationToken token = invite("deleted");
        Machine machine = new Machine();
        NodeAssignment grant = machine.enroll("deleted", token).grant();
        zone.administrator.nodes().withName("deleted").delete();

        assertFails(() -> machine.enroll("deleted", token), EnrollmentErrors.REVOKED, "was deleted");
        assertFails(() -> machine.renew(grant), EnrollmentErrors.REVOKED, "was deleted");
        assertThat(node("deleted")).isEmpty();
    }

    @Test
    void aControlMachineIsNeitherInvitedNorRevokedAndPruningKeepsAllMembers() throws Exception {
        GrantStore store = new GrantStore(zone.administrator);
        store.putControl(new Grant(
                "id",
                "control",
                "",
                new Machine().meshKey,
                Ipv4Range.of("10.32.0.1"),
                null,
                MemberRole.CONTROL,
                new Endpoint("127.0.0.1", 21_820)));
        assertFails(() -> invite("control"), EnrollmentErrors.NAME_TAKEN, "control");
        assertFails(() -> zone.nodes.revoke("control", "a mistake"), EnrollmentErrors.UNKNOWN_NODE, "control");
        new Machine().enroll("member", invite("member"));
        invite("forgotten");
        zone.advance(Duration.ofDays(31));
        invite("pending");

        zone.nodes.prune();

        assertThat(Stream.of("control", "member", "forgotten", "pending")
                        .filter(name -> store.find(name).isPresent()))
                .containsExactly("control", "member", "pending");
    }

    @Test
    void theClientSkipsAClosedPortAnotherCaAndAServiceWithoutItsApiAndNamesThem() throws Exception {
        Messages.Check check = new Messages.Check("patient", invite("patient"), "");
        URI closed = URI.create("https://127.0.0.1:" + FreePorts.one());
        List<URI> servers = new ArrayList<>(List.of(
                closed,
                zone.serve(TestZone.authority(Clock.systemUTC()), GrantRoles.ENROLLMENT_GROUP),
                zone.serve(zone.authority, "no-permissions")));

        assertThatThrownBy(() -> client(servers).check(check))
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        e -> assertThat(e.evidence().toString())
                                .contains(
                                        "TCP port " + closed.getPort(),
                                        "not verified with the zone's CA",
                                        "cannot use its API server"));
        servers.addAll(zone.servers);
        assertThat(client(servers).check(check)).isEqualTo(TestZone.PROFILE);
    }

    @Test
    void aHandshakeThatTheServerCutsOffIsRepeated() throws Exception {
        Messages.Check check = new Messages.Check("slow", invite("slow"), "");
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket impatient = new ServerSocket(0, 1, loopback);
                ApiBalancer proxy =
                        new ApiBalancer(0, List.of(new InetSocketAddress(loopback, impatient.getLocalPort())))) {
            EnrollmentClient client = client(List.of(URI.create("https://127.0.0.1:" + proxy.port())));
            CompletableFuture<ZoneProfile> result =
                    CompletableFuture.supplyAsync(() -> client.check(check), Thread::startVirtualThread);
            try (Socket _ = impatient.accept()) {
                proxy.use(List.of(
                        new InetSocketAddress(loopback, zone.servers.getFirst().getPort())));
            }

            assertThat(result.get()).isEqualTo(TestZone.PROFILE);
        }
    }

    @Test
    void aWrongClockIsNamedAlsoWhenItMakesTheCertificateInvalid() throws Exception {
        Messages.Check check = new Messages.Check("clock", invite("clock"), "");
        EnrollmentClient slow = new EnrollmentClient(
                zone.servers, zone.authority.certificate(), () -> zone.now.get().minusSeconds(600));
        assertFails(() -> slow.check(check), EnrollmentErrors.WRONG_CLOCK, "600 s behind");

        CertificateAuthority future = TestZone.authority(Clock.offset(Clock.systemUTC(), Duration.ofDays(365)));
        EnrollmentClient yearBehind = new EnrollmentClient(
                List.of(zone.serve(future, GrantRoles.ENROLLMENT_GROUP)), future.certificate(), Clock.systemUTC());
        assertFails(() -> yearBehind.check(check), EnrollmentErrors.WRONG_CLOCK, "clock shows");
    }

    @Test
    @Tag("slow")
    void aFloodIsLimitedWhileAMemberAtTheSameAddressStillRenews() throws Exception {
        Machine member = new Machine();
        NodeAssignment grant = member.enroll("flooded", invite("flooded")).grant();
        EnrollmentClient client = client(List.of(zone.serve(zone.authority, GrantRoles.ENROLLMENT_GROUP)));
        Messages.Check guess = new Messages.Check("flooded", InvitationToken.random(), "");
        Messages.Renew renewal = new Messages.Renew(grant.name(), grant.id(), member.folder.certificateRequest());
        for (int i = 0; i < 100; i++) {
            assertFails(() -> client.check(guess), EnrollmentErrors.UNKNOWN_INVITATION, "does not know");
        }

        assertFails(() -> client.check(guess), EnrollmentErrors.TOO_MANY_REQUESTS, "127.0.0.1");
        assertFails(() -> client.renew(renewal, new Machine().key), EnrollmentErrors.TOO_MANY_REQUESTS, "127.0.0.1");
        await().ignoreExceptions().until(() -> client.renew(renewal, member.key).grant(), grant::equals);
        zone.advance(Duration.ofSeconds(1));
        assertFails(() -> client.check(guess), EnrollmentErrors.UNKNOWN_INVITATION, "does not know");
    }

    @Test
    void onlyTheHolderOfAGrantSetsItsWebhookAndASuccessorDoesNotInheritIt() throws Exception {
        Machine machine = new Machine();
        NodeAssignment grant = machine.enroll("watched", invite("watched")).grant();
        NodeWebhooks webhooks = new NodeWebhooks(zone.administrator);
        String url = "https://hooks.example.test/secret";
        machine.client.setWebhook(grant, url + "-old", machine.key);
        machine.client.setWebhook(grant, url, machine.key);
        assertFails(
                () -> machine.client.setWebhook(grant, "", new Machine().key),
                EnrollmentErrors.OTHER_KEY,
                "no such grant");
        assertFails(
                () -> machine.client.setWebhook(grant, "http://example.test", machine.key),
                EnrollmentErrors.INVALID,
                "scheme");
        assertThat(webhooks.of("watched")).contains(url);
        machine.client.setWebhook(grant, "", machine.key);
        assertThat(webhooks.of("watched")).isEmpty();

        machine.client.setWebhook(grant, url, machine.key);
        zone.nodes.revoke("watched", "it was sold");
        assertThat(webhooks.of("watched")).isEmpty();
        zone.advance(Duration.ofDays(1));
        new Machine().enroll("watched", invite("watched"));
        assertThat(webhooks.of("watched")).isEmpty();
    }

    @Test
    void aSignatureIsValidForOneOperationInOneZone() throws Exception {
        Machine machine = new Machine();
        X509Certificate authority = zone.authority.certificate();
        SignedRequest signed =
                SignedRequest.of(new Messages.Renew("a", "id", ""), Messages.Renew.PATH, authority, machine.key);

        assertThat(machine.address())
                .isEqualTo(signed.signer(Messages.Renew.PATH, authority))
                .isNotEqualTo(signed.signer(Messages.Leave.PATH, authority))
                .isNotEqualTo(signed.signer(
                        Messages.Renew.PATH,
                        TestZone.authority(Clock.systemUTC()).certificate()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "{}", "{\"name\":null,\"grantId\":\"secret\"}", "{\"name\":secret}"})
    void malformedMessagesAreRejectedWithoutBeingQuoted(String json) {
        assertThatThrownBy(() -> EnrollmentJson.read(json, Messages.Leave.class))
                .isInstanceOf(IOException.class)
                .hasMessageNotContaining("secret");
    }

    private InvitationToken invite(String name) {
        return invite(name, "");
    }

    private InvitationToken invite(String name, String nodeKey) {
        InvitationToken token = InvitationToken.random();
        zone.nodes.invite(name, NodeTerms.of(token, inOneHour(), nodeKey, Map.of(), Allocatable.LARGEST));
        return token;
    }

    private Instant inOneHour() {
        return zone.now.get().plus(Duration.ofHours(1));
    }

    private Optional<Node> node(String name) {
        return Optional.ofNullable(zone.administrator.nodes().withName(name).get());
    }

    private EnrollmentClient client(List<URI> servers) {
        return new EnrollmentClient(servers, zone.authority.certificate(), zone.now::get);
    }

    private static void assertFails(ThrowingCallable call, ErrorCode code, String text) {
        assertThatThrownBy(call)
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        StateMeshException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    /** Consecutive machines use different services. */
    private final class Machine {
        final int number = machines.incrementAndGet();
        final SigningKey key = SigningKey.of(Word.of(number));
        final NodeFolder folder = new NodeFolder(root.resolve("machine-" + number));
        final EnrollmentClient client = client(List.of(zone.servers.get(number % 2)));
        WireGuardKey meshKey =
                new WireGuardKey(Base64.getEncoder().encodeToString(new Word(number, 7, 7, 7).toBytes()));
        Map<String, String> labels = Map.of();

        String address() {
            return key.address().toString();
        }

        Messages.Enrolled enroll(String name, InvitationToken token) throws IOException {
            return client.enroll(
                    new Messages.Enroll(name, token, folder.certificateRequest(), meshKey.base64(), OFFER, labels),
                    key);
        }

        Messages.Enrolled renew(NodeAssignment grant) throws IOException {
            return client.renew(new Messages.Renew(grant.name(), grant.id(), folder.certificateRequest()), key);
        }
    }
}
