// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import java.security.KeyManagementException;
import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Implements the kubeconfig option that changes the name for which the server's certificate is verified. */
final class ServerIdentity {
    private ServerIdentity() {}

    /** Wraps a context so that its engines ask for, and accept, only a certificate for {@code name} ({@code tls-server-name}). */
    static SSLContext named(String name, SSLContext context) {
        return new SSLContext(new Named(name, context), context.getProvider(), context.getProtocol()) {};
    }

    private static final class Named extends SSLContextSpi {
        private final String name;
        private final SSLContext context;

        Named(String name, SSLContext context) {
            this.name = name;
            this.context = context;
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            return new FixedNameEngine(context.createSSLEngine(name, port));
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return context.createSSLEngine();
        }

        @Override
        protected void engineInit(
                KeyManager @Nullable [] keys, TrustManager @Nullable [] trust, @Nullable SecureRandom random)
                throws KeyManagementException {
            context.init(keys, trust, random);
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            return context.getSocketFactory();
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            return context.getServerSocketFactory();
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            return context.getServerSessionContext();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            return context.getClientSessionContext();
        }
    }
}
