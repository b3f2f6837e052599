// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLHandshakeException;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.machines.runner.MigrationChannel.Listening;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MigrationChannelTest {
    @TempDir
    Path folder;

    @Test
    void onlyRunnersWithTheSameCertificateConnect() throws IOException {
        Path shared = identity("shared");

        assertThat(exchange(shared, shared)).isEqualTo(new Listening(1));
        assertThatThrownBy(() -> exchange(shared, identity("other"))).isInstanceOf(SSLHandshakeException.class);
    }

    private static Listening exchange(Path source, Path target) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (var threads = Executors.newSingleThreadExecutor();
                ServerSocket listener = new ServerSocket(0, 1, loopback);
                Socket client = new Socket(loopback, listener.getLocalPort());
                Socket server = listener.accept()) {
            var _ = threads.submit(() -> {
                MigrationChannel.open(server, target, false).send(new Listening(1));
                return true;
            });
            return MigrationChannel.open(client, source, true)
                    .receive(Listening.class, MigrationChannel.RESPONSE_LIMIT);
        }
    }

    private Path identity(String name) throws IOException {
        Path identity = Files.createDirectory(folder.resolve(name));
        CertificateAuthority.create("migration", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom())
                .identity()
                .store(identity.resolve(RunnerPod.CERTIFICATE), identity.resolve(RunnerPod.KEY));
        return identity;
    }
}
