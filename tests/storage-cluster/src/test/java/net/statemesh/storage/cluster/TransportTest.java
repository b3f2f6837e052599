// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.cluster;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.netty.channel.EventLoop;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.storage.wire.Credentials;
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
