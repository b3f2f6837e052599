// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;
import net.statemesh.api.route.BackendTls;
import net.statemesh.api.validation.RuleValidation;
import org.jspecify.annotations.Nullable;

/** TLS towards replicas that serve HTTPS. */
public final class BackendContexts {
    private static final int MAX_CONTEXTS = 256;
    private static final Map<Key, SslContext> CONTEXTS = new ConcurrentHashMap<>();

    private record Key(@Nullable BackendTls verified, boolean http2) {}

    private BackendContexts() {}

    /** Accepts any certificate if {@code verified} is null. */
    public static SslHandler handler(@Nullable BackendTls verified, boolean http2, ByteBufAllocator allocator) {
        if (CONTEXTS.size() > MAX_CONTEXTS) {
            CONTEXTS.clear();
        }
        SslContext context = CONTEXTS.computeIfAbsent(new Key(verified, http2), BackendContexts::context);
        return verified == null ? context.newHandler(allocator) : context.newHandler(allocator, verified.hostname(), 0);
    }

    private static SslContext context(Key key) {
        SslContextBuilder builder = SslContextBuilder.forClient()
                .protocols("TLSv1.3", "TLSv1.2")
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        key.http2 ? ApplicationProtocolNames.HTTP_2 : ApplicationProtocolNames.HTTP_1_1))
                .endpointIdentificationAlgorithm(key.verified == null ? null : "HTTPS");
        if (key.verified == null) {
            builder.trustManager(InsecureTrustManagerFactory.INSTANCE);
        } else if (key.verified.authorities() != null) {
            builder.trustManager(RuleValidation.authorities(key.verified.authorities()));
        }
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
