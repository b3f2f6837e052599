// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.machine.Parts;
import net.statemesh.machine.Tls;
import net.statemesh.objects.ObjectServer;

/** The object server behind a TLS proxy on loopback, which can hang. */
final class TestBucket implements AutoCloseable {
    static final String PASSPHRASE = "a pass#phrase='x'";
    private static final String KEY = "test-key";
    private static final String SECRET = "test/secret+key";

    private final Parts parts = new Parts();
    private final CertificateAuthority authority = newAuthority();
    private final List<Socket> hanging = new ArrayList<>();
    private final List<Socket> relayed = new ArrayList<>();
    private final ObjectServer server;
    private final ServerSocket listener;
    private boolean hangs;

    TestBucket(Path folder) throws Exception {
        server = parts.keep(ObjectServer.startLocal(folder, KEY, SECRET, "backups"));
        Identity identity = authority.issue(
                new Subject("objects"),
                new AlternativeNames(List.of("localhost"), List.of()),
                Usage.SERVER,
                Duration.ofHours(1));
        listener =
                parts.keep(Tls.context("TLS", Tls.keys(identity.key(), identity.chain()), Tls.trust(identity.chain()))
                        .getServerSocketFactory()
                        .createServerSocket(0, 64, InetAddress.getLoopbackAddress()));
        Thread.ofPlatform().daemon().start(this::accept);
    }

    static CertificateAuthority newAuthority() {
        return CertificateAuthority.create(
                "test", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());
    }

    Declaration.Repository folder(String name) {
        return folder(name, PASSPHRASE);
    }

    Declaration.Repository folder(String name, String passphrase) {
        return folder(name, passphrase, authority);
    }

    Declaration.Repository folder(String name, String passphrase, CertificateAuthority trusted) {
        return new Declaration.Repository(
                "https://localhost:" + listener.getLocalPort(),
                "us-east-1",
                "backups",
                name,
                KEY,
                SECRET,
                PemFiles.text(List.of(trusted.certificate())),
                passphrase);
    }

    /** Deletes the WAL segments of a folder whose names begin with the prefix. */
    void deleteWal(String folder, String prefix) throws Exception {
        delete(folder + "/archive/[^<]*/" + prefix);
    }

    void deleteTails(String folder) throws Exception {
        delete(folder + "/wal-tail-1/");
    }

    private void delete(String keyPattern) throws Exception {
        List<String> keys = Pattern.compile("<Key>(" + keyPattern + "[^<]*)")
                .matcher(request("GET", ""))
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(keys).isNotEmpty();
        for (String key : keys) {
            request("DELETE", "/" + key);
        }
    }

    private String request(String method, String path) throws Exception {
        return TestPod.run(
                "curl",
                "-fsS",
                "--noproxy",
                "*",
                "-X",
                method,
                "--aws-sigv4",
                "aws:amz:us-east-1:s3",
                "--user",
                KEY + ":" + SECRET,
                "-H",
                "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                server.endpoint().resolve("/backups" + path));
    }

    /** A hanging bucket accepts connections and never responds. */
    synchronized void hang(boolean value) throws IOException {
        hangs = value;
        for (Socket socket : value ? relayed : hanging) {
            socket.close();
        }
    }

    private void accept() {
        try {
            while (true) {
                serve(parts.keep(listener.accept()));
            }
        } catch (IOException _) {
            // The proxy was closed.
        }
    }

    private synchronized void serve(Socket client) throws IOException {
        if (hangs) {
            hanging.add(client);
            return;
        }
        Socket upstream = parts.keep(
                new Socket(server.address().getAddress(), server.address().getPort()));
        relayed.add(upstream);
        relay(client, upstream);
        relay(upstream, client);
    }

    private static void relay(Socket from, Socket to) {
        Thread.ofPlatform().daemon().start(() -> {
            try (to) {
                to.setTcpNoDelay(true);
                from.getInputStream().transferTo(to.getOutputStream());
            } catch (IOException _) {
                // One side closed the connection.
            }
        });
    }

    @Override
    public void close() {
        parts.close();
    }
}
