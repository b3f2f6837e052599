// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.url;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.ClientTls;
import org.jspecify.annotations.Nullable;

/** Waits until a URL is answered by its application: ready replicas are of no use before the router knows of them. */
public final class FirstAnswer {
    /** The router hears of a ready replica in milliseconds; after this long it does not hear at all. */
    public static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final long PAUSE_NANOS = 20_000_000;
    private static final long LONGEST_PAUSE_NANOS = 500_000_000;

    private final @Nullable String authorityPem;
    private final BooleanSupplier ordersCertificates;
    private final PublicRequest.Names names;

    /** {@code authorityPem} is the zone's own, trusted beside those that the platform trusts. */
    public FirstAnswer(Optional<String> authorityPem) {
        this(authorityPem, () -> false, InetAddress::getByName);
    }

    /** The same for a zone that may get certificates by ACME, perhaps of an authority that this machine does not know. */
    public static FirstAnswer of(Optional<String> authorityPem, BooleanSupplier ordersCertificates) {
        return new FirstAnswer(authorityPem, ordersCertificates, InetAddress::getByName);
    }

    FirstAnswer(Optional<String> authorityPem, BooleanSupplier ordersCertificates, PublicRequest.Names names) {
        this.authorityPem = authorityPem.orElse(null);
        this.ordersCertificates = ordersCertificates;
        this.names = names;
    }

    /** The first answer that came from a replica; empty where this machine cannot ask for one; an error when no answer came in time. */
    public Optional<PublicAnswer> await(URI url, Duration within) {
        return await(url, within, _ -> {});
    }

    /** The same; {@code obstacles} hears why it is empty. */
    public Optional<PublicAnswer> await(URI url, Duration within, Consumer<String> obstacles) {
        PublicRequest request = new PublicRequest(tls(url), url, names);
        long deadlineNanos = System.nanoTime() + within.toNanos();
        long pauseNanos = PAUSE_NANOS;
        String last;
        boolean answered = false;
        do {
            try {
                PublicAnswer answer = request.send();
                if (answer.isRouted()) {
                    return Optional.of(answer);
                }
                answered = true;
                last = url + " returned " + answer;
            } catch (UnknownHostException e) {
                // no matter of the zone's, and nothing that seconds change
                String host = url.getHost();
                obstacles.accept(host + " does not resolve yet: *" + host.substring(host.indexOf('.'))
                        + " needs a DNS record that points to the zone's routers");
                return Optional.empty();
            } catch (IOException e) {
                if (e instanceof PublicRequest.UnknownAuthority
                        && (authorityPem == null || ordersCertificates.getAsBoolean())) {
                    obstacles.accept(url + " was not checked: this machine does not trust the CA of its certificate");
                    return Optional.empty();
                }
                last = url + ": " + (e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage());
            }
            LockSupport.parkNanos(pauseNanos);
            pauseNanos = Math.min(LONGEST_PAUSE_NANOS, pauseNanos * 2);
        } while (System.nanoTime() - deadlineNanos < 0
                && !Thread.currentThread().isInterrupted());
        throw new StateMeshException(
                UrlErrors.NOT_ROUTED,
                "The replicas are ready, but "
                        + (answered ? "the router does not forward requests to them." : "their URL does not respond."),
                List.of(last),
                List.of("statemesh status", "statemesh logs ingress"));
    }

    private SSLContext tls(URI url) {
        try {
            // no public authority certifies these names, and to read them all takes its time
            return url.getHost().endsWith(".localhost")
                    ? ClientTls.context(authorityPem, null, null)
                    : ClientTls.besidePlatform(authorityPem);
        } catch (GeneralSecurityException | IOException e) {
            throw new StateMeshException(
                    ClientErrors.TLS,
                    "The zone's ca.crt cannot be used.",
                    List.of(String.valueOf(e.getMessage())),
                    List.of("statemesh doctor"),
                    e);
        }
    }
}
