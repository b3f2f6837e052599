// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.certificate;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.domain.CustomDomain;
import net.statemesh.api.domain.DomainStatus;
import net.statemesh.api.route.AddressRange;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.exact.ExactStatus;
import net.statemesh.zone.plan.certificate.DomainCheck;
import net.statemesh.zone.plan.certificate.DomainClaim;
import org.jspecify.annotations.Nullable;

/**
 * Checks all claims to one domain name against DNS, writes their status, and obtains a certificate for the claim that
 * DNS proves, unless it uses TLS passthrough or the zone has no ACME CA.
 */
record DomainVerifier(
        KubernetesClient client,
        ZoneCache cache,
        Certificates certificates,
        Predicate<CustomDomain> exceedsLimit,
        InstantSource clock) {
    /**
     * A waiting domain is checked again after this fraction of its age, which is often while its owner is setting it
     * up.
     */
    private static final int PART_OF_AGE = 10;

    /** A claim that only DNS can still reject. */
    private record Candidate(CustomDomain domain, DomainClaim claim, boolean isPassthrough) {
        String provenFor() {
            return claim.hosts().getFirst();
        }
    }

    /**
     * What DNS says about a proven claim.
     *
     * @param advice shown if the domain has no public certificate or its order fails
     * @param request changes when the owner does something that may make a failed order succeed; empty if that is
     *     unknown
     */
    private record Proof(List<String> missing, boolean allowsOrder, Optional<String> advice, String request) {}

    /**
     * Returns when to check again.
     *
     * @param claims not empty, in the order that breaks a tie
     */
    Duration reconcile(String name, List<CustomDomain> claims, ZoneSettings zone) throws InterruptedException {
        List<Candidate> candidates = new ArrayList<>();
        claims.forEach(domain -> candidate(domain, zone).ifPresent(candidates::add));
        Optional<Duration> untilDue;
        try {
            untilDue = candidates.isEmpty() ? Optional.empty() : verify(name, candidates, zone);
        } catch (IOException e) {
            untilDue = withoutDns(candidates, e, zone);
        }
        // A rival's claim is the youngest while a domain moves, and must not wait for the renewal of the current one.
        boolean isSettled = untilDue.isPresent() && claims.size() == 1;
        return Stream.concat(
                        untilDue.stream(),
                        claims.stream().filter(_ -> !isSettled).map(this::untilNextCheck))
                .min(Duration::compareTo)
                .orElseThrow();
    }

    private Duration untilNextCheck(CustomDomain domain) {
        return Duration.between(Instant.parse(domain.getMetadata().getCreationTimestamp()), clock.instant())
                .dividedBy(PART_OF_AGE);
    }

    /** Writes the status of a claim that cannot be verified whatever DNS says. */
    private Optional<Candidate> candidate(CustomDomain domain, ZoneSettings zone) {
        String project = domain.getMetadata().getNamespace();
        String wanted = domain.getSpec() == null ? "" : domain.getSpec().application();
        Namespace namespace = cache.namespaces().getStore().getByKey(project);
        Application application = cache.applications().getStore().getByKey(project + "/" + wanted);
        Optional<String> obstacle = exceedsLimit.test(domain)
                ? Optional.of("A project can have at most " + CustomDomain.MAX_OF_A_PROJECT + " domains. Remove one.")
                : CustomDomain.refusal(domain.getMetadata().getName(), zone)
                        .map(accepted -> "The name must be " + accepted + ".")
                        .or(() -> conflict(domain.getSpec()))
                        .or(() -> missingBucket(project, domain.getSpec()))
                        .or(() -> wanted.isEmpty() ? Optional.empty() : obstacle(wanted, application));
        if (obstacle.isPresent() || namespace == null) {
            write(domain, waiting(domain, null, List.of(), obstacle.orElse("The project does not exist.")));
            return Optional.empty();
        }
        String projectHost = DomainClaim.projectHost(namespace.getMetadata().getUid(), zone);
        if (application == null) {
            return Optional.of(new Candidate(domain, new DomainClaim(List.of(projectHost)), false));
        }
        String host = Hostnames.generated(
                wanted, Objects.requireNonNull(application.getStatus().id()), zone);
        boolean isPassthrough = application.getSpec().entrypoints().stream()
                .anyMatch(each -> each.host() == null && each.speaks() == Entrypoint.Protocol.PASSTHROUGH);
        return Optional.of(new Candidate(domain, new DomainClaim(List.of(host, projectHost)), isPassthrough));
    }

    private static Optional<String> conflict(CustomDomain.@Nullable Spec spec) {
        return spec == null || spec.application().isEmpty() || spec.bucket().isEmpty()
                ? Optional.empty()
                : Optional.of("spec.application is '" + spec.application() + "' and spec.bucket is '" + spec.bucket()
                        + "', but a domain can serve only one. Remove the other.");
    }

    private Optional<String> missingBucket(String project, CustomDomain.@Nullable Spec spec) {
        return Optional.ofNullable(spec)
                .map(CustomDomain.Spec::bucket)
                .filter(name -> !name.isEmpty() && cache.buckets().getStore().getByKey(project + "/" + name) == null)
                .map(name -> "The project has no bucket '" + name + "'.");
    }

    private static Optional<String> obstacle(String name, @Nullable Application application) {
        if (application == null
                || application.getSpec() == null
                || application.state().id() == null) {
            return Optional.of("The project has no application '" + name + "'.");
        }
        return application.getSpec().entrypoints().stream()
                        .anyMatch(each -> each.host() == null && !each.speaks().hasOwnPort())
                ? Optional.empty()
                : Optional.of("Application '" + name
                        + "' has no public port. Give it one, which creates an entrypoint on its generated host.");
    }

    /** Returns when the certificate is due, or empty if the domain waits for its owner. */
    private Optional<Duration> verify(String name, List<Candidate> candidates, ZoneSettings zone)
            throws IOException, InterruptedException {
        Lookups lookups = Lookups.of(zone);
        DomainCheck.Records found = lookups.records(name);
        List<String> addresses = zone.edge().addresses().isEmpty()
                ? lookups.addresses(candidates.getFirst().provenFor())
                : zone.routerAddresses();
        DomainClaim winner = DomainClaim.winner(
                        candidates.stream().map(Candidate::claim).toList(), found)
                .orElse(null);
        Candidate proven = null;
        // The other claims lose their verification first, so that two projects never hold the name at once.
        for (Candidate each : candidates) {
            DomainCheck.Target target = target(each.claim().host(found), addresses, zone);
            if (winner == null) {
                String advice = DomainCheck.proxyAdvice(name, found, target).orElse(null);
                write(
                        each.domain(),
                        waiting(
                                each.domain(),
                                null,
                                DomainCheck.of(name, found, target).missing(),
                                advice));
            } else if (each.claim().equals(winner)) {
                proven = each;
            } else {
                write(
                        each.domain(),
                        waiting(
                                each.domain(),
                                null,
                                each.claim().changesToReplace(winner, name, found),
                                "The DNS records prove this domain for another project, whose host is "
                                        + winner.host(found) + "."));
            }
        }
        if (proven == null) {
            return Optional.empty();
        }
        DomainCheck.Target target = target(proven.claim().host(found), addresses, zone);
        List<String> missing = DomainCheck.of(name, found, target).missing();
        Optional<String> advice = DomainCheck.proxyAdvice(name, found, target);
        CustomDomain domain = proven.domain();
        String request = String.join(
                " ",
                domain.getMetadata().getUid(),
                String.valueOf(domain.getMetadata().getGeneration()),
                String.valueOf(missing.isEmpty()),
                String.valueOf(advice.isEmpty()));
        return certify(proven, new Proof(missing, DomainCheck.allowsOrder(found, target), advice, request), zone);
    }

    /** A DNS outage takes no site down: the verified claim stays verified. */
    private Optional<Duration> withoutDns(List<Candidate> candidates, IOException failure, ZoneSettings zone)
            throws InterruptedException {
        Candidate first = candidates.getFirst();
        DomainStatus before = first.domain().getStatus();
        boolean staysVerified = before != null && first.provenFor().equals(before.provenFor());
        for (Candidate each : candidates.subList(staysVerified ? 1 : 0, candidates.size())) {
            write(
                    each.domain(),
                    waiting(each.domain(), null, List.of(), "The DNS lookup failed: " + failure.getMessage()));
        }
        if (!staysVerified) {
            return Optional.empty();
        }
        boolean allowsOrder = before.phase() != DomainStatus.Stage.WAITING;
        return certify(first, new Proof(before.missing(), allowsOrder, Optional.empty(), ""), zone);
    }

    private Optional<Duration> certify(Candidate proven, Proof proof, ZoneSettings zone) throws InterruptedException {
        CustomDomain domain = proven.domain();
        DomainStatus before = domain.getStatus();
        if (!proof.allowsOrder() && (before == null || before.certificateUntil() == null)) {
            write(domain, waiting(domain, proven.provenFor(), proof.missing(), null));
            return Optional.empty();
        }
        if (proven.isPassthrough() || zone.edge().acme().isEmpty()) {
            String note = proven.isPassthrough()
                    ? ""
                    : "Browsers do not trust the certificate, because the zone has no public CA (--acme).";
            write(domain, status(proven, DomainStatus.Stage.SERVING, proof, withAdvice(note, proof), null, null));
            return proof.missing().isEmpty() && proof.advice().isEmpty()
                    ? Optional.of(ChronoUnit.DAYS.getDuration())
                    : Optional.empty();
        }
        if (before == null || before.phase() == DomainStatus.Stage.WAITING) {
            write(domain, status(proven, DomainStatus.Stage.CERTIFYING, proof, "", null, null));
            return Optional.of(Duration.ZERO);
        }
        Certificates.Standing standing = certificates.tend(domain.getMetadata().getName(), zone, proof.request());
        DomainStatus.Stage phase =
                standing.until() == null ? DomainStatus.Stage.CERTIFYING : DomainStatus.Stage.SERVING;
        String message = standing.trouble().isEmpty() ? "" : withAdvice(standing.trouble(), proof);
        write(domain, status(proven, phase, proof, message, standing.until(), standing.nextAttempt()));
        Duration untilCheck = untilNextCheck(domain);
        // The owner of a failing domain is probably changing its records.
        return Optional.of(
                message.isEmpty() || standing.lookAfter().compareTo(untilCheck) < 0
                        ? standing.lookAfter()
                        : untilCheck);
    }

    private static String withAdvice(String message, Proof proof) {
        return (message + " " + proof.advice().orElse("")).strip();
    }

    private DomainCheck.Target target(String host, List<String> addresses, ZoneSettings zone) {
        Stream<String> ofNodes = cache.nodes().getStore().list().stream()
                .filter(_ -> zone.edge().addresses().isEmpty())
                .flatMap(node -> Stream.ofNullable(node.getStatus()))
                .flatMap(status -> status.getAddresses().stream())
                .map(NodeAddress::getAddress);
        Set<String> routers = Stream.of(addresses.stream(), zone.edge().addresses().stream(), ofNodes)
                .flatMap(each -> each)
                .flatMap(text -> AddressRange.parse(text).stream())
                .map(range -> range.first().getHostAddress())
                .collect(Collectors.toSet());
        return new DomainCheck.Target(host, addresses, routers, zone.edge().caa());
    }

    private static DomainStatus waiting(
            CustomDomain domain, @Nullable String provenFor, List<String> missing, @Nullable String message) {
        return new DomainStatus(
                DomainStatus.Stage.WAITING,
                provenFor,
                missing,
                message,
                null,
                domain.getMetadata().getGeneration());
    }

    private static DomainStatus status(
            Candidate proven,
            DomainStatus.Stage phase,
            Proof proof,
            String message,
            @Nullable Instant until,
            @Nullable Instant nextAttempt) {
        return new DomainStatus(
                phase,
                proven.provenFor(),
                proof.missing(),
                message.isEmpty() ? null : message,
                until == null ? null : until.toString(),
                proven.domain().getMetadata().getGeneration(),
                nextAttempt == null
                        ? null
                        : nextAttempt.truncatedTo(ChronoUnit.SECONDS).toString());
    }

    private void write(CustomDomain domain, DomainStatus status) {
        if (!status.equals(domain.getStatus())) {
            ExactStatus.write(client, CustomDomain::new, domain, status);
        }
    }
}
