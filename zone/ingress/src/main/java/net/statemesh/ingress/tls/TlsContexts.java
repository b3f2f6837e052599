// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.tls;

import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.codec.quic.QuicSslContextBuilder;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.UncheckedIOException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLException;
import net.statemesh.identity.Identity;

/** Builds the server-side TLS contexts. */
final class TlsContexts {
    /** PostgreSQL 17 requires this ALPN protocol for direct TLS. Other TCP clients get none. */
    private static final String POSTGRES = "postgresql";

    private TlsContexts() {}

    static SslContext of(Identity identity, SniContexts.Use use, SslProvider provider) {
        if (use == SniContexts.Use.QUIC) {
            return QuicSslContextBuilder.forServer(
                            identity.key(), null, identity.chain().toArray(X509Certificate[]::new))
                    .applicationProtocols("h3")
                    .earlyData(false)
                    .build();
        }
        boolean isHttp = use == SniContexts.Use.HTTP || use == SniContexts.Use.HTTP_WITH_CLIENT_CERTIFICATES;
        SslContextBuilder builder = SslContextBuilder.forServer(identity.key(), identity.chain())
                .sslProvider(provider)
                .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                .protocols("TLSv1.3", "TLSv1.2")
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        isHttp
                                ? List.of(ApplicationProtocolNames.HTTP_2, ApplicationProtocolNames.HTTP_1_1)
                                : List.of(POSTGRES)));
        if (use == SniContexts.Use.of(isHttp, true)) {
            // Each route verifies the chain against its own CAs, and an HTTP client without one gets an error page.
            builder.clientAuth(ClientAuth.OPTIONAL).trustManager(InsecureTrustManagerFactory.INSTANCE);
            // BoringSSL accepts neither Ed25519 nor P-521 signatures by default, and Netty cannot change that list
            builder.sslProvider(SslProvider.JDK);
        }
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
