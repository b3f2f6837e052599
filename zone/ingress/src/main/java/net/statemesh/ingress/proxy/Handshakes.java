// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import net.statemesh.ingress.tls.SniContexts;

/**
 * Creates the handlers that terminate TLS. All event loops share one instance, and its handlers have no timer, because
 * the sweep of {@link HttpsFront} enforces the handshake timeout.
 *
 * @param slowWork runs the JDK provider's handshakes, which are too slow for an event loop
 */
record Handshakes(SniContexts contexts, Executor slowWork, boolean announcesHttp3) {
    SslHandler handler(SslContext context, ByteBufAllocator allocator) {
        SslHandler handler = context instanceof JdkSslContext
                ? context.newHandler(allocator, slowWork)
                : context.newHandler(allocator);
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }
}
