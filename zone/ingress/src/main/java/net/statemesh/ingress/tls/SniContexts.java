// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.tls;

import io.netty.handler.codec.quic.QuicSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.AsyncMapping;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.time.InstantSource;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.identity.Identity;
import net.statemesh.ingress.route.Routes;
import net.statemesh.machine.DnsNames;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the TLS context for a server name. Names directly below the zone, names without a route, and a missing name
 * get the zone's wildcard certificate, so generated names share one key and invented names cost none. A certificate
 * from an ACME CA is preferred. Otherwise the zone's public CA issues one, off the event loops except in
 * {@link #forQuic}. Thread-safe. The server name may be any client input.
 */
public final class SniContexts implements AsyncMapping<String, SslContext> {
    private static final Logger LOG = LoggerFactory.getLogger(SniContexts.class);
    /** Served until the zone is known; no client accepts it. */
    private static final String NO_ZONE = "zone-not-known-yet.invalid";

    public enum Use {
        HTTP,
        HTTP_WITH_CLIENT_CERTIFICATES,
        TCP,
        TCP_WITH_CLIENT_CERTIFICATES,
        QUIC;

        public static Use of(boolean isHttp, boolean asksForCertificates) {
            if (isHttp) {
                return asksForCertificates ? HTTP_WITH_CLIENT_CERTIFICATES : HTTP;
            }
            return asksForCertificates ? TCP_WITH_CLIENT_CERTIFICATES : TCP;
        }
    }

    private record Key(List<String> names, Use use) {
        /** The name under which an ACME certificate is stored. */
        String domain() {
            return names.getLast();
        }
    }

    /** A cached context. {@code issued} is true if its certificate comes from an ACME CA. */
    private record HostContext(SslContext context, Identity identity, boolean issued) {}

    private final HostCertificates certificates;
    private final Function<String, @Nullable Identity> issued;
    private final Supplier<Routes> routes;
    private final SslProvider provider;
    private final Executor executor;
    private final InstantSource clock;
    private final Map<Key, HostContext> entries;
    private final Map<Key, CompletableFuture<HostContext>> underWay = new ConcurrentHashMap<>();

    public SniContexts(
            HostCertificates certificates,
            Supplier<Routes> routes,
            SslProvider provider,
            Executor executor,
            int maxContexts,
            InstantSource clock) {
        this(certificates, _ -> null, routes, provider, executor, maxContexts, clock);
    }

    /**
     * {@code issued} looks up ACME certificates by domain, with the wildcard under the zone's. {@code executor} must be
     * bounded, and runs tasks of a few milliseconds.
     */
    public SniContexts(
            HostCertificates certificates,
            Function<String, @Nullable Identity> issued,
            Supplier<Routes> routes,
            SslProvider provider,
            Executor executor,
            int maxContexts,
            InstantSource clock) {
        this.certificates = certificates;
        this.issued = issued;
        this.routes = routes;
        this.provider = provider;
        this.executor = executor;
        this.clock = clock;
        this.entries = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Key, HostContext> eldest) {
                return size() > maxContexts;
            }
        });
    }

    /** Builds the context of the zone's wildcard certificate. A failure is logged, and a handshake tries again. */
    public CompletableFuture<?> prepare() {
        return find(new Key(names(null), Use.HTTP));
    }

    @Override
    public Future<SslContext> map(@Nullable String serverName, Promise<SslContext> promise) {
        return map(serverName, Use.HTTP, promise);
    }

    public Future<SslContext> map(@Nullable String serverName, Use use, Promise<SslContext> promise) {
        var _ = find(new Key(names(serverName), use))
                .handle((found, failure) ->
                        failure == null ? promise.trySuccess(found.context) : promise.tryFailure(failure));
        return promise;
    }

    /**
     * Builds the context synchronously, because QUIC cannot wait. The connection that advertised HTTP/3 has usually
     * already obtained the certificate. While another machine signs one, the result is null, and the client
     * falls back to TCP.
     */
    public @Nullable QuicSslContext forQuic(@Nullable String serverName) {
        Key key = new Key(names(serverName), Use.QUIC);
        HostContext entry = entries.get(key);
        if (entry != null && isCurrent(key, entry)) {
            return (QuicSslContext) entry.context;
        }
        if (validIssued(key) == null && certificates.needsRemote(key.names)) {
            CompletableFuture<HostContext> found = find(key);
            return found.isDone() && !found.isCompletedExceptionally() ? (QuicSslContext) found.join().context : null;
        }
        return (QuicSslContext) make(key).context;
    }

    /**
     * Serves an outdated context during renewal, unless it has expired or an ACME certificate now replaces the zone's
     * own.
     */
    private CompletableFuture<HostContext> find(Key key) {
        HostContext entry = entries.get(key);
        if (entry != null && isCurrent(key, entry)) {
            return CompletableFuture.completedFuture(entry);
        }
        CompletableFuture<HostContext> next = makeLater(key);
        boolean serves = entry != null && isValid(entry.identity) && (entry.issued || validIssued(key) == null);
        return serves ? CompletableFuture.completedFuture(entry) : next;
    }

    private CompletableFuture<HostContext> makeLater(Key key) {
        try {
            CompletableFuture<HostContext> made =
                    underWay.computeIfAbsent(key, _ -> CompletableFuture.supplyAsync(() -> make(key), executor));
            return made.whenComplete((_, failure) -> {
                if (underWay.remove(key, made) && failure != null) {
                    LOG.error(
                            "event=certificate-not-made host={} cause=\"{}\"",
                            key.names.getFirst(),
                            failure.toString());
                }
            });
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private List<String> names(@Nullable String serverName) {
        Routes now = routes.get();
        ZoneSettings zone = now.zone();
        String host = serverName == null ? "" : serverName.toLowerCase(Locale.ROOT);
        if (!isUnderWildcard(host, zone) && now.table().find(host) != null && DnsNames.isName(host)) {
            return List.of(host);
        }
        return zone == null ? List.of(NO_ZONE) : List.of("*." + Hostnames.suffix(zone), Hostnames.suffix(zone));
    }

    /** A wildcard covers exactly one label (RFC 9525, 6.3). */
    private static boolean isUnderWildcard(String host, @Nullable ZoneSettings zone) {
        return zone != null
                && Hostnames.isInZone(host, zone)
                && host.indexOf('.') == host.length() - Hostnames.suffix(zone).length() - 1;
    }

    private @Nullable Identity validIssued(Key key) {
        Identity found = issued.apply(key.domain());
        return found != null && isValid(found) ? found : null;
    }

    private boolean isCurrent(Key key, HostContext entry) {
        Identity wanted = validIssued(key);
        return wanted == null
                ? !entry.issued && !entry.identity.expiresSoon(clock.instant())
                : wanted.equals(entry.identity);
    }

    private boolean isValid(Identity identity) {
        return clock.instant().isBefore(identity.certificate().getNotAfter().toInstant());
    }

    private HostContext make(Key key) {
        Identity wanted = validIssued(key);
        Identity identity = wanted == null ? certificates.get(key.names) : wanted;
        HostContext cached = entries.get(key);
        if (cached != null && cached.identity.equals(identity)) {
            return cached; // The renewal has failed, and a new context would lose the TLS sessions.
        }
        HostContext made = new HostContext(TlsContexts.of(identity, key.use, provider), identity, wanted != null);
        entries.put(key, made);
        return made;
    }

    /** Whether handshakes are cheap enough for an event loop; else they run on an executor. */
    public boolean usesBoringSsl() {
        return provider == SslProvider.OPENSSL;
    }
}
