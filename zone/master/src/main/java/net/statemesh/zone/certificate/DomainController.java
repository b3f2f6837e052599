// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.certificate;

import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.domain.CustomDomain;
import net.statemesh.api.domain.DomainStatus;
import net.statemesh.api.route.AddressRange;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.SettingsView;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.plan.certificate.DomainCheck;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.jspecify.annotations.Nullable;

/** Checks customers' domains against DNS, and keeps their certificates and the zone's. A domain that fails waits alone. */
public final class DomainController implements AutoCloseable {
    private static final int WORKERS = 8;
    private static final Duration SOONEST = Duration.ofSeconds(2);
    private static final Duration LATEST = Duration.ofMinutes(10);
    /** A domain that waits is looked at after this part of its age: often while its owner is at it. */
    private static final int PART_OF_AGE = 10;

    private final Parts parts = new Parts();
    private final KubernetesClient client;
    private final ZoneCache cache;
    private final Supplier<ZoneSettings> zone;
    private final Certificates certificates;
    private final Clock clock;
    private final SharedIndexInformer<CustomDomain> domains;
    private final WorkQueue<ObjectKey> queue = new WorkQueue<>();
    private @Nullable ZoneSettings tendedWith;
    private Instant tendAt = Instant.EPOCH;
    private volatile boolean mayHaveOrphans = true;

    public DomainController(KubernetesClient client, ZoneCache cache, SettingsView zone, Clock clock) {
        this.client = client;
        this.cache = cache;
        this.zone = zone;
        this.clock = clock;
        certificates = new Certificates(client, clock);
        domains =
                parts.keep(client.resources(CustomDomain.class).inAnyNamespace().runnableInformer(0));
        domains.addEventHandler(
                ChangeHandler.of(domain -> queue.add(ObjectKey.of(domain)), _ -> mayHaveOrphans = true));
        domains.exceptionHandler((_, _) -> true);
        parts.keep(Workers.start("domain", WORKERS, queue, this::reconcile));
        // a rehearsal has no settings
        if (zone.first().isDone()) {
            var _ = domains.start();
            parts.keep(Daemon.start("wildcard", Set.of(KubernetesClientException.class), this::tendZone));
        }
    }

    private Duration tendZone() throws InterruptedException {
        ZoneSettings settings = zone.get();
        String own = Hostnames.suffix(settings);
        if (settings.edge().acme().isEmpty()) {
            return SOONEST;
        }
        if (!settings.equals(tendedWith) || !clock.instant().isBefore(tendAt)) {
            tendAt = clock.instant()
                    .plus(bounded(certificates.tend(own, settings).lookAfter()));
            tendedWith = settings;
        }
        if (mayHaveOrphans && domains.hasSynced()) {
            mayHaveOrphans = false;
            certificates.removeAllBut(name -> name.equals(own)
                    || domains.getStore().list().stream()
                            .anyMatch(domain -> domain.getMetadata().getName().equals(name)));
        }
        return SOONEST;
    }

    private void reconcile(ObjectKey key) throws InterruptedException {
        CustomDomain domain = domains.getStore().getByKey(key.toString());
        if (domain == null) {
            return;
        }
        Duration age = Duration.between(Instant.parse(domain.getMetadata().getCreationTimestamp()), clock.instant());
        queue.addAfter(key, bounded(look(domain).orElse(age.dividedBy(PART_OF_AGE))));
    }

    private static Duration bounded(Duration pause) {
        return Duration.ofMillis(Math.clamp(pause.toMillis(), SOONEST.toMillis(), LATEST.toMillis()));
    }

    /** When to look again; empty for a domain that waits for its owner. */
    private Optional<Duration> look(CustomDomain domain) throws InterruptedException {
        ZoneSettings settings = zone.get();
        String name = domain.getMetadata().getName();
        Application application = domain.getSpec() == null
                ? null
                : cache.applications()
                        .getIndexer()
                        .getByKey(domain.getMetadata().getNamespace() + "/"
                                + domain.getSpec().application());
        Optional<String> obstacle = obstacle(domain, application, settings);
        if (obstacle.isPresent() || application == null) {
            write(domain, DomainStatus.Stage.WAITING, null, List.of(), obstacle.orElse(null), null);
            return Optional.empty();
        }
        String host = Hostnames.generated(
                application.getMetadata().getName(),
                Objects.requireNonNull(application.getStatus().id()),
                settings);
        DomainStatus before = domain.getStatus();
        DomainCheck check;
        try {
            Lookups lookups = Lookups.of(settings);
            check = DomainCheck.of(name, lookups.records(name), target(host, lookups, settings));
        } catch (IOException e) {
            if (before == null || !host.equals(before.provenFor())) {
                write(
                        domain,
                        DomainStatus.Stage.WAITING,
                        null,
                        List.of(),
                        "DNS does not answer: " + e.getMessage(),
                        null);
                return Optional.empty();
            }
            check = new DomainCheck(true, before.missing()); // silence takes no site down
        }
        boolean hadCertificate = before != null && before.certificateUntil() != null;
        if (!check.proven() || (!check.missing().isEmpty() && !hadCertificate)) {
            write(domain, DomainStatus.Stage.WAITING, check.proven() ? host : null, check.missing(), null, null);
            return Optional.empty();
        }
        return Optional.of(certify(domain, application, host, check, settings));
    }

    private Duration certify(
            CustomDomain domain, Application application, String host, DomainCheck check, ZoneSettings settings)
            throws InterruptedException {
        boolean bringsItsOwn = application.getSpec().entrypoints().stream()
                .anyMatch(entrypoint ->
                        entrypoint.host() == null && entrypoint.speaks() == Entrypoint.Protocol.PASSTHROUGH);
        if (bringsItsOwn || settings.edge().acme().isEmpty()) {
            String note = bringsItsOwn
                    ? null
                    : "no browser trusts its certificate: the zone has no public authority (--acme)";
            write(domain, DomainStatus.Stage.SERVING, host, check.missing(), note, null);
            return LATEST;
        }
        if (domain.getStatus() == null || domain.getStatus().phase() == DomainStatus.Stage.WAITING) {
            write(domain, DomainStatus.Stage.CERTIFYING, host, check.missing(), null, null);
            return Duration.ZERO;
        }
        Certificates.Standing standing = certificates.tend(domain.getMetadata().getName(), settings);
        write(
                domain,
                standing.until() == null ? DomainStatus.Stage.CERTIFYING : DomainStatus.Stage.SERVING,
                host,
                check.missing(),
                standing.trouble().isEmpty() ? null : standing.trouble(),
                standing.until() == null ? null : standing.until().toString());
        return standing.lookAfter();
    }

    private Optional<String> obstacle(CustomDomain domain, @Nullable Application application, ZoneSettings settings) {
        ObjectMeta own = domain.getMetadata();
        long older = ConsistentIndex.read(domains.getIndexer(), Cache.NAMESPACE_INDEX, own.getNamespace()).stream()
                .map(CustomDomain::getMetadata)
                .filter(other -> (other.getCreationTimestamp() + other.getName())
                                .compareTo(own.getCreationTimestamp() + own.getName())
                        < 0)
                .count();
        if (older >= CustomDomain.MAX_OF_A_PROJECT) {
            return Optional.of("a project has " + CustomDomain.MAX_OF_A_PROJECT + " domains at most: remove another");
        }
        if (application == null
                || application.getSpec() == null
                || application.getStatus() == null
                || application.getStatus().id() == null) {
            return Optional.of("the project has no such application");
        }
        if (application.getSpec().entrypoints().stream()
                .noneMatch(each -> each.host() == null && each.speaks() != Entrypoint.Protocol.UDP)) {
            return Optional.of("the application has no entrypoint at its generated host: deploy it with --port");
        }
        return CustomDomain.refusal(own.getName(), settings).map(accepted -> "accepted is " + accepted);
    }

    private DomainCheck.Target target(String host, Lookups lookups, ZoneSettings settings) throws IOException {
        List<String> given = settings.edge().addresses();
        List<String> addresses = given.isEmpty() ? lookups.addresses(host) : given;
        Stream<String> ofNodes = cache.nodes().getStore().list().stream()
                .flatMap(node -> Stream.ofNullable(node.getStatus()))
                .flatMap(status -> status.getAddresses().stream())
                .map(NodeAddress::getAddress);
        Set<String> routers = Stream.concat(addresses.stream(), given.isEmpty() ? ofNodes : Stream.empty())
                .flatMap(text -> AddressRange.parse(text).stream())
                .map(range -> range.first().getHostAddress())
                .collect(Collectors.toSet());
        return new DomainCheck.Target(host, addresses, routers, settings.edge().caa());
    }

    private void write(
            CustomDomain domain,
            DomainStatus.Stage stage,
            @Nullable String provenFor,
            List<String> missing,
            @Nullable String message,
            @Nullable String until) {
        DomainStatus status = new DomainStatus(
                stage, provenFor, missing, message, until, domain.getMetadata().getGeneration());
        if (!status.equals(domain.getStatus())) {
            CustomDomain changed = new CustomDomain();
            changed.setMetadata(domain.getMetadata());
            changed.setSpec(domain.getSpec());
            changed.setStatus(status);
            client.resource(changed).updateStatus();
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
