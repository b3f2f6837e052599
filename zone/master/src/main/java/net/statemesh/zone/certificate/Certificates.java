// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.certificate;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.zone.plan.certificate.Renewal;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.RenewalInfo;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a certificate for a domain: orders it, renews it in time, and turns to the next authority when one fails. The old one stays until a new one is there. */
final class Certificates {
    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);
    private static final int MAX_TROUBLE_CHARS = 500;

    /**
     * How a domain stands.
     *
     * @param until the end of a certificate that is in force
     * @param trouble why the last order failed; empty when it did not
     */
    record Standing(@Nullable Instant until, String trouble, Duration lookAfter) {}

    private final KubernetesClient client;
    private final Accounts accounts;
    private final Clock clock;

    Certificates(KubernetesClient client, Clock clock) {
        this.client = client;
        this.accounts = new Accounts(client);
        this.clock = clock;
    }

    /** Does what is due, which may take minutes. */
    Standing tend(String domain, ZoneSettings zone) throws InterruptedException {
        KeptCertificate kept = new KeptCertificate(client, domain);
        // another list of authorities is meant to take effect: it may be the way from a trial to the real one
        boolean isWanted =
                kept.certificate().isPresent() && zone.edge().acme().contains(kept.get(KeptCertificate.ISSUER));
        if (isWanted && isDue(kept, KeptCertificate.ASK_AT)) {
            askForWindow(kept, zone);
        }
        boolean needsOrder = !isWanted || isDue(kept, KeptCertificate.RENEW_AT);
        if (needsOrder && isDue(kept, KeptCertificate.NOT_BEFORE)) {
            order(kept, zone);
        }
        Instant next = needsOrder
                ? kept.time(KeptCertificate.NOT_BEFORE)
                : Collections.min(List.of(kept.time(KeptCertificate.RENEW_AT), kept.time(KeptCertificate.ASK_AT)));
        return new Standing(
                until(kept),
                kept.get(KeptCertificate.TROUBLE),
                next.isAfter(clock.instant()) ? Duration.between(clock.instant(), next) : Duration.ZERO);
    }

    private @Nullable Instant until(KeptCertificate kept) {
        return kept.certificate()
                .map(found -> found.getNotAfter().toInstant())
                .filter(clock.instant()::isBefore)
                .orElse(null);
    }

    private boolean isDue(KeptCertificate kept, String key) {
        return !clock.instant().isBefore(kept.time(key));
    }

    /** A window that has begun early means that the authority is about to revoke. */
    private void askForWindow(KeptCertificate kept, ZoneSettings zone) {
        X509Certificate certificate = kept.certificate().orElseThrow();
        Instant renewAt = kept.time(KeptCertificate.RENEW_AT);
        Optional<Instant> retryAfter = Optional.empty();
        try {
            Login login =
                    accounts.login(kept.get(KeptCertificate.ISSUER), zone.edge().acmeRoots());
            if (login.getSession().resourceUrlOptional(Resource.RENEWAL_INFO).isPresent()) {
                RenewalInfo window = login.bindRenewalInfo(certificate);
                retryAfter = window.fetch();
                renewAt = Renewal.within(
                        window.getSuggestedWindowStart(),
                        window.getSuggestedWindowEnd(),
                        certificate.getSerialNumber());
            }
        } catch (AcmeException | IOException | AcmeProtocolException | IllegalArgumentException e) {
            LOG.warn("event=no-renewal-window domain={} cause=\"{}\"", kept.domain(), e.getMessage());
        }
        kept.write(Map.of(
                KeptCertificate.RENEW_AT,
                renewAt,
                KeptCertificate.ASK_AT,
                Renewal.askAgain(clock.instant(), retryAfter)));
    }

    private void order(KeptCertificate kept, ZoneSettings zone) throws InterruptedException {
        List<String> authorities = zone.edge().acme();
        String directory = authorities.get(kept.failures() % authorities.size());
        Map<String, Object> changes = new HashMap<>(Map.of(CertificateSecrets.DNS_PROOFS, ""));
        try {
            if (!kept.domain().equals(Hostnames.suffix(zone))) {
                kept.write(Map.of(CertificateSecrets.THUMBPRINT, accounts.thumbprint()));
            }
            Identity issued =
                    new AcmeOrder(accounts.login(directory, zone.edge().acmeRoots()), directory, kept, zone).complete();
            X509Certificate leaf = issued.certificate();
            Stream.of(
                            KeptCertificate.ORDER,
                            KeptCertificate.ORDER_KEYS,
                            KeptCertificate.FAILURES,
                            KeptCertificate.TROUBLE,
                            KeptCertificate.ASK_AT)
                    .forEach(key -> changes.put(key, ""));
            changes.putAll(Map.of(
                    CertificateSecrets.CHAIN, PemFiles.text(issued.chain()),
                    CertificateSecrets.KEY, PemFiles.text(issued.key()),
                    KeptCertificate.ISSUER, directory,
                    KeptCertificate.RENEW_AT,
                            Renewal.byLifetime(
                                    leaf.getNotBefore().toInstant(),
                                    leaf.getNotAfter().toInstant()),
                    // an authority whose every window lies in the past must not get one order after the other
                    KeptCertificate.NOT_BEFORE, clock.instant().plus(Duration.ofHours(1))));
            LOG.info(
                    "event=certificate-issued domain={} by={} until={}",
                    kept.domain(),
                    directory,
                    leaf.getNotAfter().toInstant());
        } catch (AcmeException | IOException | AcmeProtocolException | AcmeLazyLoadingException e) {
            accounts.doubt(directory);
            changes.putAll(afterFailure(kept, directory, authorities.size(), e));
        }
        kept.write(changes);
    }

    private Map<String, Object> afterFailure(
            KeptCertificate kept, String directory, int authorities, Exception failure) {
        int failures = kept.failures() + 1;
        Instant again = clock.instant().plus(Renewal.pause(failures, authorities));
        if (authorities == 1 && failure instanceof AcmeRateLimitedException limited) {
            again = limited.getRetryAfter().filter(again::isBefore).orElse(again);
        }
        boolean isAway = failure instanceof AcmeNetworkException;
        String words =
                directory + ": " + (isAway ? "it cannot be reached: " + failure.getCause() : failure.getMessage());
        String trouble =
                words.substring(0, Math.min(words.length(), MAX_TROUBLE_CHARS)).replaceAll("\\p{Cntrl}", " ");
        LOG.warn("event=certificate-not-issued domain={} again={} cause=\"{}\"", kept.domain(), again, trouble);
        return Map.of(
                KeptCertificate.FAILURES, failures,
                KeptCertificate.NOT_BEFORE, again,
                KeptCertificate.TROUBLE, trouble,
                KeptCertificate.ORDER, isAway ? kept.get(KeptCertificate.ORDER) : "");
    }

    /** Of domains that nobody has any more. */
    void removeAllBut(Predicate<String> isWanted) {
        client.secrets().inNamespace(CertificateSecrets.NAMESPACE).list().getItems().stream()
                .filter(secret -> secret.getType().equals("Opaque")
                        && !isWanted.test(secret.getMetadata().getName()))
                .forEach(secret -> client.resource(secret).delete());
    }
}
