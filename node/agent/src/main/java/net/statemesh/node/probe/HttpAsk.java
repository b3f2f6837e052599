// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.probe;

import io.fabric8.kubernetes.api.model.HTTPHeader;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import javax.net.ssl.SSLException;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.probe.HttpExchange.Response;
import net.statemesh.node.probe.Prober.Answer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the GET requests of probes and hooks, as the kubelet does. It follows redirects on the same host. A redirect to
 * another host is not followed, and counts as a success with a warning. Calls block and may run concurrently.
 */
public final class HttpAsk implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpAsk.class);
    private static final int MAX_REDIRECTS = 10;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1, Thread.ofPlatform().daemon().name("probe-http").factory(), EpollIoHandler.newFactory());
    private final SslContext tls = anyCertificate();

    /**
     * Sends the request. {@code timeout} covers all redirects. A refused connection throws, and any other error is a
     * failed result.
     */
    Answer get(String url, List<HTTPHeader> headers, IntPredicate isSuccess, Duration timeout) throws ConnectException {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            URI first = URI.create(url);
            URI asked = first;
            for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
                Duration left = Duration.ofNanos(deadline - System.nanoTime());
                Response response = new HttpExchange(loop, tls).get(asked, headers, left);
                Optional<URI> next = redirect(asked, response);
                if (next.isEmpty()) {
                    return new Answer(isSuccess.test(response.status()), "HTTP status " + response.status());
                }
                if (!Objects.equals(next.get().getHost(), first.getHost())) {
                    return new Answer(true, true, "redirect to " + next.get() + " is not followed: it is another host");
                }
                asked = next.get();
            }
            return new Answer(false, "GET " + url + ": more than " + MAX_REDIRECTS + " redirects");
        } catch (ConnectException e) {
            throw e;
        } catch (IOException | IllegalArgumentException e) {
            return new Answer(false, "GET " + url + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Answer(false, "interrupted");
        }
    }

    private static Optional<URI> redirect(URI asked, Response response) {
        boolean leads = switch (response.status()) {
            case 301, 302, 303, 307, 308 -> true;
            default -> false;
        };
        return leads ? response.location().map(location -> asked.resolve(UrlText.escaped(location))) : Optional.empty();
    }

    /** As in Kubernetes, probes check health rather than identity, so certificates are not verified. */
    private static SslContext anyCertificate() {
        try {
            return SslContextBuilder.forClient()
                    .sslProvider(SslProvider.JDK)
                    .trustManager(InsecureTrustManagerFactory.INSTANCE)
                    .endpointIdentificationAlgorithm(null)
                    .build();
        } catch (SSLException e) {
            throw new StateMeshException(NodeErrors.STATE, "this Java has no TLS.", List.of(), List.of(), e);
        }
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).addListener(_ -> LOG.debug("no more probes"));
    }
}
