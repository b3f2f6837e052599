// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.client.NodeTrust;
import net.statemesh.join.grant.GrantRoles;
import net.statemesh.join.grant.MachineTrust;
import net.statemesh.join.grant.NodeTerms;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.InvitationToken;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.join.server.Enrollment;
import net.statemesh.join.server.EnrollmentAuthorities;
import net.statemesh.join.server.EnrollmentServer;
import net.statemesh.machine.Parts;
import net.statemesh.machine.Tls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Machines follow an enrollment service through a rotation. The service has a loopback address of its own, because its port is fixed. */
class NodeTrustTest {
    private final String address = "127.69." + ThreadLocalRandom.current().nextInt(256) + "."
            + ThreadLocalRandom.current().nextInt(1, 255);
    private final ZoneProfile profile = new ZoneProfile(
            "prod",
            "10.32.0.0/11",
            "",
            List.of(new ZoneProfile.Control(address, "10.32.0.1")),
            "127.0.0.1:5000",
            List.of());
    private final Parts service = new Parts();
    private final CertificateAuthority next =
            CertificateAuthority.create("next", List.of(), Duration.ofDays(30), Clock.systemUTC(), new SecureRandom());

    @TempDir
    Path root;

    private TestZone zone;

    @BeforeEach
    void start() throws Exception {
        zone = new TestZone(root);
    }

    @AfterEach
    void stop() {
        service.close();
        zone.close();
    }

    /** In Rancher 18805, nodes got the new CA but their kubelets were not restarted. */
    @Test
    void aMachineConfirmsOnlyAfterItsRestartAndOneThatWasOffCanReturn() throws IOException {
        List<X509Certificate> old = List.of(zone.authority.certificate());
        serve(zone.authority, zone.authority, false);
        Machine node = new Machine(1);
        Machine off = new Machine(2);
        assertThat(node.follow()).isEmpty();

        MachineTrust both = serve(zone.authority, next, true);
        assertThat(node.follow()).as("before its turn").isEmpty();
        both.request(node.name);
        assertThatThrownBy(() -> node.trust.follow(node.state, node.key, (_, _, _) -> {
                    throw new IOException("interrupted");
                }))
                .hasMessage("interrupted");
        assertThat(both.isBehind(node.name)).isTrue();
        assertThat(node.follow()).containsExactly("added=true removed=false");
        assertThat(both.isBehind(node.name)).isFalse();
        assertThat(Identity.load(node.folder.servingCertificate(), node.folder.key())
                        .isIssuedBy(next.certificate()))
                .isTrue();
        assertThat(off.folder.renew(off.state, off.key))
                .as("with only the old CA")
                .isEqualTo(off.state);

        MachineTrust last = serve(next, next, true);
        assertThat(node.follow())
                .as("while other control machines use the old CA")
                .isEmpty();
        last.request(node.name);
        assertThat(node.follow()).containsExactly("added=false removed=true");
        assertThat(last.isBehind(node.name)).isFalse();
        assertThat(node.trust.forInvitation(old)).containsExactly(next.certificate());

        List<X509Certificate> foreign = List.of(zone.publicAuthority.certificate());
        assertThat(node.trust.forInvitation(foreign)).isEmpty();
        assertThatThrownBy(off::follow).isInstanceOf(StateMeshException.class);
        assertThatThrownBy(() -> off.trust.replace(off.state, off.key, foreign)).isInstanceOf(StateMeshException.class);
        assertThat(PemFiles.readCertificates(off.folder.authority())).isEqualTo(old);
        off.trust.replace(off.state, off.key, List.of(next.certificate()));
        assertThat(off.follow()).containsExactly("added=true removed=true");

        serve(zone.authority, zone.authority, false);
        assertThatThrownBy(node::follow).as("a server with the retired CA").isInstanceOf(StateMeshException.class);
    }

    private MachineTrust serve(CertificateAuthority own, CertificateAuthority issuer, boolean isRotating)
            throws IOException {
        service.close();
        List<X509Certificate> trusted =
                Stream.of(own.certificate(), issuer.certificate()).distinct().toList();
        Identity identity = own.issue(
                new Subject("server"),
                new AlternativeNames(List.of(), List.of(InetAddress.ofLiteral(address))),
                Usage.SERVER,
                Duration.ofDays(1));
        service.keep(new EnrollmentServer(
                new InetSocketAddress(address, ZoneProfile.ENROLLMENT_PORT),
                Tls.context("TLS", Tls.keys(identity.key(), identity.chain()), Tls.trust(trusted)),
                new Enrollment(
                        zone.clientOf(GrantRoles.ENROLLMENT_GROUP),
                        new EnrollmentAuthorities(issuer, trusted, () -> isRotating),
                        () -> profile,
                        zone.now::get,
                        Optional.empty())));
        return new MachineTrust(zone.administrator, PemFiles.text(trusted));
    }

    private final class Machine {
        final String name;
        final SigningKey key;
        final NodeFolder folder;
        final NodeTrust trust;
        final NodeFolder.State state;

        Machine(int number) throws IOException {
            name = "node-" + number;
            key = SigningKey.of(Word.of(number));
            folder = new NodeFolder(root.resolve(name));
            trust = new NodeTrust(folder);
            InvitationToken token = InvitationToken.random();
            zone.nodes.invite(
                    name, NodeTerms.of(token, zone.now.get().plusSeconds(3600), "", Map.of(), Allocatable.LARGEST));
            folder.trust(zone.authority.certificate());
            state = folder.store(
                    folder.client(profile)
                            .enroll(
                                    new Messages.Enroll(
                                            name,
                                            token,
                                            folder.certificateRequest(),
                                            Base64.getEncoder().encodeToString(new Word(number, 7, 7, 7).toBytes()),
                                            new Allocatable(8000, 16L << 30),
                                            Map.of()),
                                    key),
                    Instant.now());
        }

        List<String> follow() throws IOException {
            List<String> restarts = new ArrayList<>();
            trust.follow(state, key, (_, added, removed) -> restarts.add("added=" + added + " removed=" + removed));
            return restarts;
        }
    }
}
