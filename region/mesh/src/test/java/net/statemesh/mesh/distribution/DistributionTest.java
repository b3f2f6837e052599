// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.lab.FileGrants;
import net.statemesh.mesh.lab.Grants;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.WireGuardSecret;
import net.statemesh.mesh.membership.ZoneKey;
import net.statemesh.mesh.state.Keyring;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DistributionTest {
    private final Parts parts = new Parts();
    private final AtomicReference<Keyring> keyring = new AtomicReference<>(Grants.keyring());
    private final Grant self = Grants.node("self", 1, keyring.get().newest());
    private final Grant other = Grants.node(2);
    private final MembershipStore zone = new MembershipStore(Membership.EMPTY);
    private final MembershipStore member = new MembershipStore(Membership.EMPTY);
    private FileGrants grants;
    private ZoneKey zoneKey;
    private MembershipServer server;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        grants = FileGrants.create(folder);
        grants.change(_ -> Stream.of(self, other));
        zone.offer(grants.read());
        zoneKey = grants.signingKey().zoneKey();
        server = serve(zone);
    }

    @AfterEach
    void stop() {
        parts.close();
    }

    @Test
    @Tag("slow")
    void staleServerDoesNotUndoAChange() throws IOException {
        MembershipServer stale = serve(new MembershipStore(zone.current()));
        awaitConnected(follow(server, zoneKey));
        zone.offer(new Membership(2, List.of(self), Set.of()));
        until(() -> member.current().version() == 2);
        awaitConnected(follow(stale, zoneKey));
        assertThat(member.current().grants()).containsExactly(self);
    }

    @Test
    void revokedMemberLearnsOfItAndNothingMore() {
        MembershipClient client = follow(server, zoneKey);
        awaitConnected(client);
        zone.offer(new Membership(2, List.of(other), Set.of(self.id())));
        zone.offer(new Membership(3, List.of(other, Grants.node(3)), Set.of()));
        until(() -> client.problem().orElse("").contains("was revoked"));
        assertThat(member.current().grants()).containsExactly(other);
    }

    @Test
    void serverOfAnotherZoneIsRejected() {
        MembershipClient client = follow(server, SigningKey.generate().zoneKey());
        until(() -> client.problem().orElse("").contains("does not hold this zone's key"));
        assertThat(member.current()).isEqualTo(Membership.EMPTY);
    }

    @Test
    void nameWithoutItsKeyIsRefused() {
        keyring.set(Grants.keyring());
        MembershipClient client = follow(server, zoneKey);
        until(() -> client.problem().orElse("").contains("no grant"));
        assertThat(member.current()).isEqualTo(Membership.EMPTY);
    }

    @Test
    void helloFromAnotherConnectionIsRefused() throws Exception {
        SSLSocket first = connect();
        byte[] hello = Message.Hello.answering(
                        (Message.Challenge) read(first), "self", 0, keyring.get(), Endpoint.parse("192.0.2.1:1"))
                .frame();
        first.getOutputStream().write(hello);
        assertThat(read(first)).isInstanceOf(Message.Update.class);
        SSLSocket second = connect();
        read(second);
        second.getOutputStream().write(hello);
        assertThat(read(second)).isInstanceOf(Message.Refusal.class);
    }

    @Test
    void oversizedMessageIsNotRead() {
        assertThatThrownBy(() -> Message.read(new ByteArrayInputStream(new byte[] {127, 0, 0, 0}), 4_096))
                .hasMessageContaining("exceeds the limit");
    }

    /** This is also how a member catches up with a zone that was restored from an old backup. */
    @Test
    void earlierKeyObtainsAGrantForTheNewest() throws IOException {
        awaitConnected(follow(server, zoneKey));
        keyring.set(keyring.get()
                .with(WireGuardSecret.generate(), Instant.EPOCH)
                .with(WireGuardSecret.generate(), Instant.EPOCH));
        until(() -> grants.read().version() == 2);
        assertThat(grants.read().grants())
                .containsExactly(self.withKey(keyring.get().newest()), other);
    }

    private MembershipServer serve(MembershipStore store) throws IOException {
        return parts.keep(new MembershipServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), grants.signingKey(), store, grants));
    }

    private MembershipClient follow(MembershipServer followed, ZoneKey key) {
        return parts.keep(new MembershipClient(
                new Endpoint("localhost", followed.port()), Grants.config(self, key, List.of()), keyring::get, member));
    }

    private SSLSocket connect() throws Exception {
        return ZoneTls.connect(zoneKey, parts.keep(new Socket(InetAddress.getLoopbackAddress(), server.port())));
    }

    private static Message read(SSLSocket socket) throws IOException {
        return Message.read(socket.getInputStream(), 1 << 16);
    }

    private static void awaitConnected(MembershipClient client) {
        until(() -> client.problem().isEmpty());
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1)).until(condition);
    }
}
