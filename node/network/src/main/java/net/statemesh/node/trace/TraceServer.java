// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import com.sun.net.httpserver.HttpExchange;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.daemon.SmallHttpServer.ClientCertificate;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;
import net.statemesh.machine.Tls;
import org.jspecify.annotations.Nullable;

/** Serves a log to the administrator over mutual TLS. It listens once the machine has credentials. */
final class TraceServer implements AutoCloseable {
    private static final X500Principal ADMINISTRATOR = new X500Principal("CN=admin,O=system:masters");
    private static final int MAX_QUERY_BYTES = 1024;
    private static final Duration IDLE_INTERVAL = Duration.ofDays(1);

    interface Search {
        Findings run(TraceQuery query) throws IOException;
    }

    private final Ipv4Range control;
    private final Supplier<Config> access;
    private final Search search;
    private final Daemon starter;
    private @Nullable SmallHttpServer server;
    private boolean isClosed;

    TraceServer(InetSocketAddress address, Ipv4Range control, Supplier<Config> access, Search search) {
        this.control = control;
        this.access = access;
        this.search = search;
        starter = Daemon.start(
                "trace-server", Set.of(StateMeshException.class, IOException.class), () -> listen(address));
    }

    private synchronized Duration listen(InetSocketAddress address) throws IOException {
        if (server == null && !isClosed) {
            server = SmallHttpServer.at(address)
                    .tls(tls(), ClientCertificate.REQUIRED)
                    .start(Map.of(TraceEndpoint.PATH, this::respond));
        }
        return IDLE_INTERVAL;
    }

    /** The handshake proves that the client has its certificate's key. Each request checks the certificate itself. */
    private SSLContext tls() throws IOException {
        try {
            return Tls.context("TLSv1.3", SSLUtils.keyManagers(access.get())[0], Tls.unverifiedTrust(_ -> {}));
        } catch (GeneralSecurityException e) {
            throw new IOException("the machine's key or certificate cannot be read", e);
        }
    }

    private Response respond(HttpExchange exchange) throws IOException {
        String client = exchange.getRemoteAddress().getAddress().getHostAddress();
        if (Ipv4Range.parse(client).filter(control::contains).isEmpty()
                || !isAdministrator(SmallHttpServer.clientCertificate(exchange).orElseThrow())) {
            return Response.empty(HttpURLConnection.HTTP_FORBIDDEN);
        }
        TraceQuery query =
                Json.tolerant().readValue(exchange.getRequestBody().readNBytes(MAX_QUERY_BYTES), TraceQuery.class);
        return Response.json(HttpURLConnection.HTTP_OK, Json.text(search.run(query)));
    }

    /** Reads the zone's CAs each time, so that a rotation takes effect without a restart. */
    private boolean isAdministrator(X509Certificate client) throws IOException {
        Config config = access.get();
        byte[] authorities = config.getCaCertData() == null
                ? Files.readAllBytes(Path.of(config.getCaCertFile()))
                : Base64.getMimeDecoder().decode(config.getCaCertData());
        try {
            Tls.trust(CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(authorities)))
                    .checkClientTrusted(
                            new X509Certificate[] {client},
                            client.getPublicKey().getAlgorithm());
            return client.getSubjectX500Principal().equals(ADMINISTRATOR);
        } catch (CertificateException _) {
            return false;
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        starter.close();
        if (server != null) {
            server.close();
        }
    }
}
