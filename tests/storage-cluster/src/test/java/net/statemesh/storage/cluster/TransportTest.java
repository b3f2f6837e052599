// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import net.statemesh.block.copy.Call;
import net.statemesh.block.copy.Request;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.Geometry;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.storage.wire.CopyCodec;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Endpoint;
import net.statemesh.storage.wire.Line;
import net.statemesh.storage.wire.Transport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransportTest {
    /** No other test uses this address, and the port is below those that the kernel assigns. */
    private static final String ADDRESS = "127.99.0.1:10270";

    @Test
    void closeFreesThePortWhileTheEventLoopsAreBusy(@TempDir Path folder) throws Exception {
        try (Transport transport = new Transport(credentials(folder))) {
            transport.listen(ADDRESS, (_, _, _) -> (_, _) -> {});
            for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
                EventLoop loop = transport.loop();
                loop.submit(() -> keepBusy(loop)).sync();
            }
        }

        try (ServerSocket next = new ServerSocket()) {
            assertThatCode(() -> next.bind(Transport.socket(ADDRESS))).doesNotThrowAnyException();
        }
    }

    @Test
    void writesOfEverySizeArriveInOrderWithTheirUsualEncoding(@TempDir Path folder) throws Exception {
        List<Call> calls = IntStream.of(1, 256, 15, 16, 1, 17, 256, 256, 2)
                .mapToObj(TransportTest::write)
                .toList();
        List<byte[]> expected = calls.stream()
                .map(call -> ByteBufUtil.getBytes(CopyCodec.write(Unpooled.buffer(), call)))
                .toList();
        BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
        try (Transport transport = new Transport(credentials(folder))) {
            transport.listen(ADDRESS, (_, _, _) -> (_, body) -> received.add(ByteBufUtil.getBytes(body)));
            Line line =
                    transport.connect(transport.loop(), new Endpoint("node-1", ADDRESS), "", (_, _) -> {}, () -> {});

            // The first round waits for the handshake. The second shows that sending has not changed the arrays.
            for (int round = 0; round < 2; round++) {
                calls.forEach(call -> CopyCodec.send(line, call));

                for (byte[] frame : expected) {
                    assertThat(received.poll(1, TimeUnit.MINUTES)).isEqualTo(frame);
                }
            }
        }
    }

    private static Call write(int count) {
        Blocks blocks =
                new Blocks(new byte[count * Blocks.SEAL_BYTES], new byte[count * Geometry.STANDARD.blockBytes()]);
        Random random = new Random(count);
        random.nextBytes(blocks.seals());
        random.nextBytes(blocks.data());
        return new Call(count, 3, 5, new Request.Write(7, 512, blocks));
    }

    private static void keepBusy(EventLoop loop) {
        if (!loop.isShuttingDown()) {
            loop.execute(() -> keepBusy(loop));
        }
    }

    private static Credentials credentials(Path folder) {
        Credentials files =
                new Credentials(folder.resolve("node.crt"), folder.resolve("node.key"), folder.resolve("ca.crt"));
        CertificateAuthority authority = CertificateAuthority.create(
                "zone", List.of(), Duration.ofDays(2), Clock.systemUTC(), new SecureRandom());
        authority.store(folder.resolve("ca.crt"), folder.resolve("ca.key"));
        authority
                .issue(
                        new Subject(Credentials.commonName("node-1")),
                        new AlternativeNames(List.of(), List.of()),
                        Usage.CLIENT_AND_SERVER,
                        Duration.ofDays(1))
                .store(files.certificate(), files.key());
        return files;
    }
}
