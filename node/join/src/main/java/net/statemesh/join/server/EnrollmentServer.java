// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLContext;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.daemon.SmallHttpServer.ClientCertificate;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.protocol.EnrollmentJson;
import net.statemesh.join.protocol.Messages;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@link Enrollment} and {@link AccessDenial} over HTTPS, outside the mesh. */
public final class EnrollmentServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EnrollmentServer.class);
    /** Further requests wait, up to the limit on connections. */
    private static final int MAX_CONCURRENT_REQUESTS = 4;

    private final Enrollment enrollment;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_REQUESTS, true);
    /** Applicants take turns among themselves, so that they cannot delay the renewals of members. */
    private final Semaphore applicantPermits = new Semaphore(1, true);

    private final SmallHttpServer server;

    public EnrollmentServer(InetSocketAddress address, SSLContext tls, Enrollment enrollment) throws IOException {
        this.enrollment = enrollment;
        server = SmallHttpServer.at(address).tls(tls, ClientCertificate.NONE).start(Map.of("/", this::serve));
    }

    public int port() {
        return server.address().getPort();
    }

    private Response serve(HttpExchange exchange) throws IOException {
        byte[] request = exchange.getRequestBody().readNBytes(EnrollmentJson.MAX_MESSAGE_BYTES + 1);
        Record response =
                exchange.getRequestMethod().equals("POST") && request.length <= EnrollmentJson.MAX_MESSAGE_BYTES
                        ? respond(
                                exchange.getRemoteAddress().getAddress(),
                                exchange.getRequestURI().getPath(),
                                new String(request, UTF_8))
                        : malformed("it must be a POST of at most " + EnrollmentJson.MAX_MESSAGE_BYTES + " bytes");
        exchange.getResponseHeaders().set("Connection", "close");
        return Response.json(
                response instanceof Messages.Failure failure ? status(failure) : HttpURLConnection.HTTP_OK,
                EnrollmentJson.write(response));
    }

    private Record respond(InetAddress source, String path, String body) {
        if (path.equals(AccessDenial.PATH)) {
            return AccessDenial.REVOKED;
        }
        try {
            enrollment.admit(source, path, body);
            return handleInTurn(source, path, body);
        } catch (IOException | IllegalArgumentException e) {
            return malformed(String.valueOf(e.getMessage()));
        } catch (StateMeshException e) {
            return new Messages.Failure(e.code(), e.sentence(), e.next());
        } catch (KubernetesClientException e) {
            LOG.warn("event=enrollment-failed reason=\"{}\"", e.getMessage());
            return new Messages.Failure(
                    EnrollmentErrors.UNAVAILABLE, "the control machine cannot use its API server.", List.of());
        }
    }

    private Record handleInTurn(InetAddress source, String path, String body) throws IOException {
        Semaphore turn =
                path.equals(Messages.Inquiry.PATH) || path.equals(Messages.Apply.PATH) ? applicantPermits : permits;
        turn.acquireUninterruptibly();
        try {
            return enrollment.handle(source, path, body);
        } finally {
            turn.release();
        }
    }

    private static Messages.Failure malformed(String problem) {
        return new Messages.Failure(
                EnrollmentErrors.INVALID,
                "the request is malformed: " + problem + ".",
                List.of("use the zone's version of StateMesh"));
    }

    private static int status(Messages.Failure failure) {
        return switch (failure.error().kind()) {
            case USER -> HttpURLConnection.HTTP_BAD_REQUEST;
            case NOT_AUTHORISED -> HttpURLConnection.HTTP_FORBIDDEN;
            case PLATFORM, TIMEOUT -> HttpURLConnection.HTTP_UNAVAILABLE;
        };
    }

    @Override
    public void close() {
        server.close();
    }
}
