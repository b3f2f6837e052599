// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import net.statemesh.identity.Subject;
import net.statemesh.images.Digest;
import net.statemesh.images.RegistryReplica;

/** Serves the links and blobs of this machine's registry to the other control machines. */
public final class ReplicaServer implements AutoCloseable {
    public static final int PORT = 10_281;

    static final String INDEX = "/v1/index";
    static final String BLOBS = "/v1/blobs/";
    static final ObjectMapper JSON = new ObjectMapper();

    /** @param projects the UID of each namespace, which tells a project from a deleted one of the same name */
    record Index(Map<String, String> projects, List<RegistryReplica.Link> links) {}

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpsServer server;

    /** @param peer the only subject that may read; nodes have certificates of the same CA */
    public ReplicaServer(InetSocketAddress address, SSLContext tls, Subject peer, ImageReplication images)
            throws IOException {
        server = HttpsServer.create(address, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = tls.getDefaultSSLParameters();
                parameters.setNeedClientAuth(true);
                connection.setSSLParameters(parameters);
            }
        });
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                X509Certificate caller = (X509Certificate)
                        ((HttpsExchange) exchange).getSSLSession().getPeerCertificates()[0];
                if (Subject.of(caller).equals(peer)) {
                    serve(exchange, images);
                } else {
                    exchange.sendResponseHeaders(403, -1);
                }
            }
        });
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    private static void serve(HttpExchange exchange, ImageReplication images) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (path.equals(INDEX)) {
            Index index = images.index();
            exchange.sendResponseHeaders(200, 0);
            JSON.writeValue(exchange.getResponseBody(), index);
        } else if (path.startsWith(BLOBS)) {
            Path blob = images.blob(new Digest(path.substring(BLOBS.length())));
            exchange.sendResponseHeaders(200, Files.size(blob));
            Files.copy(blob, exchange.getResponseBody());
        } else {
            exchange.sendResponseHeaders(404, -1);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
