// SPDX-License-Identifier: Apache-2.0
package net.statemesh.daemon;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import net.statemesh.daemon.SmallHttpServer.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves status endpoints such as {@code /livez} and {@code /readyz} over HTTP, without authentication. It calls the
 * suppliers one at a time.
 */
public final class StatusPages implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StatusPages.class);

    /** An HTTP response with its status code, media type and body. */
    public record Page(int status, String type, String text) {
        private static final String PLAIN = "text/plain; charset=utf-8";

        /** Returns status 200 if {@code good}, and otherwise 503. */
        public static Page verdict(boolean good, String text) {
            return new Page(good ? 200 : 503, PLAIN, text);
        }
    }

    private final SmallHttpServer server;

    private StatusPages(SmallHttpServer server) {
        this.server = server;
    }

    /**
     * Starts the server, or throws if the address cannot be bound. If a loopback port is taken, it uses a free one
     * instead, because monitoring must not keep a process from starting.
     */
    public static StatusPages start(InetSocketAddress address, Map<String, Supplier<Page>> pages) throws IOException {
        Map<String, SmallHttpServer.Handler> handlers = new HashMap<>();
        pages.forEach((path, supplier) -> handlers.put(path, _ -> {
            synchronized (handlers) {
                Page page = supplier.get();
                return Response.text(page.status(), page.type(), page.text());
            }
        }));
        try {
            return new StatusPages(SmallHttpServer.at(address).start(handlers));
        } catch (BindException e) {
            if (!address.getAddress().isLoopbackAddress()) {
                throw e;
            }
            SmallHttpServer elsewhere = SmallHttpServer.at(new InetSocketAddress(address.getAddress(), 0))
                    .start(handlers);
            LOG.warn("{} is in use, so the status endpoints listen on {}", address, elsewhere.address());
            return new StatusPages(elsewhere);
        }
    }

    public InetSocketAddress address() {
        return server.address();
    }

    @Override
    public void close() {
        server.close();
    }
}
