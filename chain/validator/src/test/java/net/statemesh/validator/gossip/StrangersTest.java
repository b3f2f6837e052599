// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import javax.net.ssl.SSLSocket;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Ledger;
import net.statemesh.machine.Parts;
import net.statemesh.validator.core.Message;
import net.statemesh.validator.core.Network;
import net.statemesh.validator.core.Pace;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.node.NodeSettings;
import net.statemesh.validator.node.ValidatorNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A running validator, and callers with keys of their own making. */
@Tag("acceptance")
@Timeout(300)
class StrangersTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int HOARDERS = 20;

    @TempDir
    Path folder;

    private int callers;

    @Test
    void chainGoesOnAndOthersStillGetIn() throws Exception {
        SigningKey key = SigningKey.of(Word.ONE);
        Network network = DevNetwork.of(
                        "test", System.currentTimeMillis() / 1000, List.of(key.address()), List.of(key.address()))
                .network();
        try (Parts parts = new Parts()) {
            ValidatorNode node = parts.keep(ValidatorNode.start(new NodeSettings(
                    folder.resolve("node"),
                    network,
                    key,
                    new InetSocketAddress(LOOPBACK, 0),
                    "127.0.0.1",
                    List.of(),
                    Pace.DEFAULT,
                    Long.MAX_VALUE,
                    Integer.MAX_VALUE,
                    0)));
            for (int i = 0; i < 2 * Handshakes.MOST; i++) {
                parts.keep(new Socket(LOOPBACK, node.peers().own().port()));
            }
            byte[] garbage = new byte[1_000];
            new Random(1).nextBytes(garbage);
            garbage[0] = 2; // events
            SSLSocket babbler = call(node, parts);
            say(babbler, garbage.length, garbage);
            // it is dropped, with a goodbye or without
            assertThat(catchThrowable(babbler.getInputStream()::readAllBytes))
                    .satisfiesAnyOf(
                            end -> assertThat(end).isNull(),
                            end -> assertThat(end).isInstanceOf(SocketException.class));

            for (int i = 0; i < HOARDERS; i++) {
                say(call(node, parts), MessageCodec.MAX_BYTES, new byte[0]);
            }
            long fitting = PeerNetwork.MAX_STRANGERS_BYTES / MessageCodec.MAX_BYTES;
            // sooner than they would be dropped for their silence
            await().atMost(Duration.ofSeconds(15)).until(() -> node.peers().count() <= fitting);

            byte[] boast = MessageCodec.encode(new Message.Standing(1_000_000, 1, 1_000_000, Word.ZERO));
            SSLSocket boaster = call(node, parts);
            say(boaster, boast.length, boast);
            await().atMost(PATIENCE).until(() -> node.status().isBehind());
            long head = Ledger.headOf(node.store()).number();
            await().atMost(PATIENCE).until(() -> {
                say(boaster, boast.length, boast);
                return Ledger.headOf(node.store()).number() >= head + 2
                        && !node.status().isBehind();
            });
            assertThat(node.status().highestBlock()).isEqualTo(1_000_000);
            assertThat(node.status().trouble()).isNull();
        }
    }

    private SSLSocket call(ValidatorNode node, Parts parts) throws IOException {
        SSLSocket socket = (SSLSocket) NodeKey.in(folder.resolve("caller-" + callers++))
                .tls()
                .getSocketFactory()
                .createSocket(LOOPBACK, node.peers().own().port());
        parts.keep(new Peer(0, socket, false)).greet(Ledger.hash(node.store(), 0), List.of());
        return socket;
    }

    private static void say(SSLSocket socket, int announcedBytes, byte[] bytes) throws IOException {
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(announcedBytes);
        out.write(bytes);
    }
}
