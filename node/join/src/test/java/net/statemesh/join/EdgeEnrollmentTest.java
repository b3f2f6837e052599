// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ZoneSettings;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Subject;
import net.statemesh.join.client.EnrollmentClient;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.grant.EdgeMachines;
import net.statemesh.join.grant.GrantStore;
import net.statemesh.join.grant.MachineEntry;
import net.statemesh.join.grant.NodeTerms;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.InvitationToken;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.state.MeshFolder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Edge machines enroll with a real service. Only 127.0.0.2 has a router. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EdgeEnrollmentTest {
    private static final SigningKey KEY = SigningKey.of(Word.of(1));
    private static final AlternativeNames HOST = AlternativeNames.dns("*.prod.example.test");

    @AutoClose
    private TestZone zone;

    @AutoClose
    private ServerSocket router;

    private Path root;
    private EdgeMachines edges;
    private EnrollmentClient client;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        root = folder;
        zone = new TestZone(folder);
        router = new ServerSocket(0, 16, InetAddress.ofLiteral("127.0.0.2"));
        zone.administrator
                .resource(new ZoneSettings("prod", "example.test", router.getLocalPort(), 80, "")
                        .toConfigMap()
                        .edit()
                        .addToData(Map.of("addresses", "127.0.0.1", "controlMachines", "127.0.0.1"))
                        .build())
                .update();
        edges = new EdgeMachines(zone.administrator, zone.now::get);
        client = new EnrollmentClient(zone.servers, zone.authority.certificate(), zone.now::get);
    }

    @Test
    void aMachineIsARouterAndNoNodeUntilItIsRemoved() throws Exception {
        NodeAssignment grant = enroll("edge", invite("edge", "127.0.0.2"));
        NodeFolder folder = new NodeFolder(root.resolve("edge"));
        assertThat(zone.administrator.nodes().withName("edge").get()).isNull();
        assertThat(TestZone.PROFILE.addresses().control().contains(Ipv4Range.of(grant.address())))
                .isTrue();
        assertThat(Identity.load(folder.clientCertificate(), folder.key()).subject())
                .isEqualTo(new Subject(
                        "statemesh:edge:edge",
                        "statemesh:edges",
                        "statemesh:ingress",
                        "statemesh:region",
                        "statemesh:grant:" + grant.id()));
        client.issueHost(grant, HOST, KEY)
                .certificate()
                .verify(zone.publicAuthority.certificate().getPublicKey());
        assertThat(client.edgeProfile(grant, KEY).secrets().gatewayKeys()).isEmpty();
        assertThat(published()).containsExactly("127.0.0.1");
        client.publishEdge(grant, KEY);
        assertThat(client.edgeProfile(grant, KEY).secrets().gatewayKeys()).isEqualTo("keys");
        GrantStore store = new GrantStore(zone.administrator);
        assertThat(store.find("edge").flatMap(MachineEntry::grant).orElseThrow().gateway())
                .isTrue();

        assertThat(published()).containsExactly("127.0.0.2");

        edges.remove("edge");

        assertThat(published()).containsExactly("127.0.0.1");
        assertThatThrownBy(() -> client.publishEdge(grant, KEY)).hasMessageContaining("was revoked");
        assertThatThrownBy(() -> client.issueHost(grant, HOST, KEY)).hasMessageContaining("was revoked");
        zone.advance(EdgeMachines.CERTIFICATE_LIFETIME);
        zone.nodes.prune();
        assertThatThrownBy(() -> invite("edge", "127.0.0.2")).hasMessageContaining("a removed edge machine");
        assertThat(store.revokedGroups()).contains("statemesh:grant:" + grant.id());
    }

    @Test
    void aWrongAddressNeverReachesDns() throws IOException {
        NodeAssignment grant = enroll("closed", invite("closed", "127.0.0.3"));

        assertThatThrownBy(() -> client.publishEdge(grant, KEY)).hasMessageContaining("cannot connect to TCP port");
        assertThat(published()).containsExactly("127.0.0.1");
        for (String taken : List.of("127.0.0.1", "127.0.0.3")) {
            assertThatThrownBy(() -> invite("second", taken)).hasMessageContaining("belongs to another machine");
        }
    }

    @Test
    void aNodeGetsNoSecretsEvenIfItsNameWasFirstInvitedAsAnEdgeMachine() throws IOException {
        InvitationToken token = invite("node", "127.0.0.4");
        zone.nodes.invite(
                "node", NodeTerms.of(token, zone.now.get().plusSeconds(60), "", Map.of(), Allocatable.LARGEST));
        NodeAssignment grant = enroll("node", token);

        assertThatThrownBy(() -> client.edgeProfile(grant, KEY)).hasMessageContaining("not invited as an edge");
        assertThatThrownBy(() -> client.issueHost(grant, HOST, KEY)).hasMessageContaining("not invited as an edge");
        assertThatThrownBy(() -> edges.remove("node")).hasMessageContaining("no edge machine named 'node'");
    }

    private InvitationToken invite(String name, String address) {
        InvitationToken token = InvitationToken.random();
        edges.invite(name, address, token, zone.now.get().plusSeconds(60));
        return token;
    }

    private NodeAssignment enroll(String name, InvitationToken token) throws IOException {
        NodeFolder folder = new NodeFolder(root.resolve(name));
        String meshKey = new MeshFolder(folder.path()).ensureKey().base64();
        Messages.Enroll request =
                new Messages.Enroll(name, token, folder.certificateRequest(), meshKey, Allocatable.LARGEST, Map.of());
        return folder.store(client.enroll(request, KEY), Instant.now()).grant();
    }

    private List<String> published() {
        return ZoneSettings.from(edges.settings()).routerAddresses();
    }
}
