// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.certificate;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.zone.plan.certificate.OrderSchedule;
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

/**
 * Orders and renews the certificate of a domain, and fails over between CAs. The current certificate stays until its
 * replacement is issued. The certificate, order and retry schedule are stored in the domain's Secret ({@code kept}).
 */
final class Certificates {
    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);
    private static final int MAX_TROUBLE_CHARS = 500;

    /**
     * The state of a domain's certificate.
     *
     * @param until the expiry of the current certificate, if it is still valid
     * @param trouble why the last order failed; empty if it succeeded
     * @param nextAttempt when a failed order is retried
     */
    record Standing(
            @Nullable Instant until,
            String trouble,
            Duration lookAfter,
            @Nullable Instant nextAttempt) {}

    private final KubernetesClient client;
    private final Accounts accounts;
    private final Clock clock;
    private volatile String regionalDomain = "";

    Certificates(KubernetesClient client, Clock clock) {
        this.client = client;
        this.accounts = new Accounts(client);
        this.clock = clock;
    }

    /** Changes whenever the administrator changes something that affects orders. It reveals nothing secret. */
    String configuration(ZoneSettings zone) {
        String inputs = new TreeMap<>(zone.edge().toData()) + " " + accounts.bindingsVersion();
        return UUID.nameUUIDFromBytes(inputs.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Each zone orders its own wildcard certificate for the regional host names. */
    Standing tendRegion(String domain, ZoneSettings zone) throws InterruptedException {
        regionalDomain = domain;
        return tend(domain, zone);
    }

    Standing tend(String domain, ZoneSettings zone) throws InterruptedException {
        return tend(domain, zone, "");
    }

    /**
     * Does whatever is due, which can take minutes.
     *
     * @param request a value that differs from the last one makes a failed order be retried early; empty for no request
     */
    Standing tend(String domain, ZoneSettings zone, String request) throws InterruptedException {
        KeptCertificate kept = new KeptCertificate(client, domain);
        if (!kept.exists() && new RetiredCertificates(client, clock).restore(domain)) {
            kept = new KeptCertificate(client, domain);
        }
        reschedule(kept, configuration(zone), request);
        if (isFromListedAuthority(kept, zone) && isDue(kept, KeptCertificate.ASK_AT)) {
            askForWindow(kept, zone);
        }
        Optional<String> directory = kept.schedule().due(zone.edge().acme(), clock.instant());
        if (needsOrder(kept, zone) && directory.isPresent()) {
            order(kept, directory.get(), zone);
        }
        boolean needsOrder = needsOrder(kept, zone);
        Instant next = needsOrder
                ? kept.schedule().nextAttempt(zone.edge().acme())
                : Collections.min(List.of(kept.time(KeptCertificate.RENEW_AT), kept.time(KeptCertificate.ASK_AT)));
        String trouble = needsOrder ? kept.get(KeptCertificate.TROUBLE) : "";
        return new Standing(
                until(kept),
                trouble,
                next.isAfter(clock.instant()) ? Duration.between(clock.instant(), next) : Duration.ZERO,
                trouble.isEmpty() ? null : next);
    }

    private static void reschedule(KeptCertificate kept, String configuration, String request) {
        boolean isReconfigured = !configuration.equals(kept.get(KeptCertificate.CONFIGURATION));
        boolean isRequested = !request.isEmpty() && !request.equals(kept.get(KeptCertificate.REQUEST));
        if (isReconfigured || isRequested) {
            Map<String, Object> changes = KeptCertificate.changesFor(
                    isReconfigured
                            ? kept.schedule().reconfigured()
                            : kept.schedule().retryRequested());
            changes.put(KeptCertificate.CONFIGURATION, configuration);
            if (isRequested) {
                changes.put(KeptCertificate.REQUEST, request);
            }
            kept.write(changes);
        }
    }

    /**
     * A certificate from a CA that was removed from the settings is replaced at once, for example when a zone leaves a
     * staging CA.
     */
    private static boolean isFromListedAuthority(KeptCertificate kept, ZoneSettings zone) {
        return kept.certificate().isPresent() && zone.edge().acme().contains(kept.get(KeptCertificate.ISSUER));
    }

    private boolean needsOrder(KeptCertificate kept, ZoneSettings zone) {
        return !isFromListedAuthority(kept, zone) || isDue(kept, KeptCertificate.RENEW_AT);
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

    /** A CA moves the renewal window earlier when it is about to revoke a certificate (RFC 9773). */
    private void askForWindow(KeptCertificate kept, ZoneSettings zone) {
        X509Certificate certificate = kept.certificate().orElseThrow();
        Instant renewAt = kept.time(KeptCertificate.RENEW_AT);
        Optional<Instant> retryAfter = Optional.empty();
        try {
            Login login = accounts.login(kept.get(KeptCertificate.ISSUER), zone.edge());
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

    private void order(KeptCertificate kept, String directory, ZoneSettings zone) throws InterruptedException {
        Map<String, Object> changes;
        try {
            boolean isWildcard = kept.domain().equals(Hostnames.suffix(zone))
                    || kept.domain().equals(regionalDomain)
                    || ObjectServerNames.isHost(kept.domain(), zone);
            if (!isWildcard) {
                kept.write(Map.of(CertificateSecrets.THUMBPRINT, accounts.thumbprint()));
            }
            Identity issued =
                    new AcmeOrder(accounts.login(directory, zone.edge()), directory, kept, zone, isWildcard).complete();
            changes = afterIssuance(kept, directory, issued);
        } catch (AcmeException | IOException | AcmeProtocolException | AcmeLazyLoadingException e) {
            accounts.doubt(directory);
            changes = afterFailure(kept, directory, zone.edge().acme(), e);
        }
        changes.put(CertificateSecrets.DNS_PROOFS, "");
        kept.write(changes);
    }

    private Map<String, Object> afterIssuance(KeptCertificate kept, String directory, Identity issued) {
        Instant until = issued.certificate().getNotAfter().toInstant();
        LOG.info("event=certificate-issued domain={} by={} until={}", kept.domain(), directory, until);
        Map<String, Object> changes = KeptCertificate.changesFor(kept.schedule().issued(clock.instant()));
        Stream.of(KeptCertificate.ORDER, KeptCertificate.ORDER_KEYS, KeptCertificate.TROUBLE, KeptCertificate.ASK_AT)
                .forEach(key -> changes.put(key, ""));
        changes.put(CertificateSecrets.CHAIN, PemFiles.text(issued.chain()));
        changes.put(CertificateSecrets.KEY, PemFiles.text(issued.key()));
        changes.put(KeptCertificate.ISSUER, directory);
        changes.put(
                KeptCertificate.RENEW_AT,
                Renewal.byLifetime(issued.certificate().getNotBefore().toInstant(), until));
        return changes;
    }

    private Map<String, Object> afterFailure(
            KeptCertificate kept, String directory, List<String> directories, Exception failure) {
        Optional<Instant> retryAfter =
                failure instanceof AcmeRateLimitedException limited ? limited.getRetryAfter() : Optional.empty();
        OrderSchedule schedule = kept.schedule().failed(directories, directory, retryAfter, clock.instant());
        boolean isUnreachable = failure instanceof AcmeNetworkException;
        String cause = "The order from " + directory + " failed: "
                + (isUnreachable ? "the CA is unreachable: " + failure.getCause() : failure.getMessage());
        String trouble =
                cause.substring(0, Math.min(cause.length(), MAX_TROUBLE_CHARS)).replaceAll("\\p{Cntrl}", " ");
        LOG.warn(
                "event=certificate-not-issued domain={} again={} cause=\"{}\"",
                kept.domain(),
                schedule.nextAttempt(directories),
                trouble);
        Map<String, Object> changes = KeptCertificate.changesFor(schedule);
        changes.put(KeptCertificate.TROUBLE, trouble.endsWith(".") ? trouble : trouble + ".");
        changes.put(KeptCertificate.ORDER, isUnreachable ? kept.get(KeptCertificate.ORDER) : "");
        return changes;
    }
}
