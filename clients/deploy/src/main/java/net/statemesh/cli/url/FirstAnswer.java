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
import net.statemesh.daemon.Backoff;
import org.jspecify.annotations.Nullable;

/**
 * Polls a URL until the router routes it, because ready replicas are of no use before the router knows them. Any
 * {@linkplain PublicAnswer#isRouted routed} response ends the wait, even an error. Calls block and share no state.
 */
public final class FirstAnswer {
    /** The usual time limit. A working router learns of a ready replica within milliseconds. */
    public static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(20), Duration.ofMillis(500));

    private final @Nullable String authorityPem;
    private final BooleanSupplier ordersCertificates;
    private final PublicRequest.Names names;

    /** Creates a check that trusts the zone's public CA in addition to the platform's CAs. */
    public FirstAnswer(Optional<String> authorityPem) {
        this(authorityPem, () -> false, InetAddress::getByName);
    }

    /**
     * Creates a check for a zone that may order ACME certificates, possibly from a CA that this machine does not trust.
     */
    public static FirstAnswer of(Optional<String> authorityPem, BooleanSupplier ordersCertificates) {
        return new FirstAnswer(authorityPem, ordersCertificates, InetAddress::getByName);
    }

    FirstAnswer(Optional<String> authorityPem, BooleanSupplier ordersCertificates, PublicRequest.Names names) {
        this.authorityPem = authorityPem.orElse(null);
        this.ordersCertificates = ordersCertificates;
        this.names = names;
    }

    /**
     * Returns the first routed response, and throws on timeout. Returns empty if the name does not resolve. An unknown
     * CA also gives an empty result, unless the zone's CA was given and the zone orders no ACME certificates.
     */
    public Optional<PublicAnswer> await(URI url, Duration within) {
        return await(url, within, _ -> {});
    }

    /** Also reports to {@code obstacles} why the result is empty. */
    public Optional<PublicAnswer> await(URI url, Duration within, Consumer<String> obstacles) {
        PublicRequest request = new PublicRequest(tls(url), url, names);
        long deadlineNanos = System.nanoTime() + within.toNanos();
        int failures = 0;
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
                // The zone does not control this, and a short wait will not fix it.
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
            LockSupport.parkNanos(BACKOFF.after(++failures).toNanos());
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
            // No public CA certifies these names, and loading all CAs is slow.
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
