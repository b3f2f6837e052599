// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.daemon.SmallHttpServer.ClientCertificate;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.identity.Subject;
import net.statemesh.images.Digest;
import net.statemesh.images.RegistryReplica;
import net.statemesh.machine.Json;

/** Serves the links and blobs of this machine's registry to the other control machines. */
public final class ReplicaServer implements AutoCloseable {
    public static final int PORT = 10_281;

    static final String INDEX = "/v1/index";
    static final String BLOBS = "/v1/blobs/";

    /** A large layer takes hours over a slow link. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofDays(1);

    /** @param projects the UID of each namespace, which tells a project from a deleted one of the same name */
    record Index(Map<String, String> projects, List<RegistryReplica.Link> links) {}

    private final SmallHttpServer server;

    /** @param peer the only subject that may read; nodes have certificates of the same CA */
    public ReplicaServer(InetSocketAddress address, SSLContext tls, Subject peer, ImageReplication images)
            throws IOException {
        server = SmallHttpServer.at(address)
                .tls(tls, ClientCertificate.REQUIRED)
                .responseTimeout(RESPONSE_TIMEOUT)
                .start(Map.of("/", exchange -> serve(exchange, peer, images)));
    }

    int port() {
        return server.address().getPort();
    }

    private static Response serve(HttpExchange exchange, Subject peer, ImageReplication images) throws IOException {
        if (!Subject.of(SmallHttpServer.clientCertificate(exchange).orElseThrow())
                .equals(peer)) {
            return Response.empty(403);
        }
        String path = exchange.getRequestURI().getPath();
        if (path.equals(INDEX)) {
            return Response.of(200, Map.of(), Json.standard().writeValueAsBytes(images.index()));
        }
        if (path.startsWith(BLOBS)) {
            Path blob = images.blob(new Digest(path.substring(BLOBS.length())));
            return new Response(200, Map.of(), Files.size(blob), out -> Files.copy(blob, out));
        }
        return Response.empty(404);
    }

    @Override
    public void close() {
        server.close();
    }
}
