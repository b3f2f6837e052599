// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.certificate;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.domain.CustomDomain;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.SettingsView;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;

/**
 * Schedules the verification of custom domains and the renewal of their certificates and of the wildcards of the zone,
 * its region and object servers. The workers' unit of work is a domain name with all projects' claims to it, so that
 * one DNS result decides between them and only one worker writes the name's Secret.
 */
public final class DomainController implements AutoCloseable {
    private static final int WORKERS = 8;
    private static final Duration SOONEST = Duration.ofSeconds(2);
    private static final Duration LATEST = Duration.ofMinutes(10);
    /** How often to look for changes to the external account bindings. */
    private static final Duration BINDINGS_POLL = Duration.ofSeconds(5);

    private static final Duration SWEEP_INTERVAL = Duration.ofHours(1);
    private static final String BY_NAME = "name";
    private static final Comparator<ObjectMeta> OLDEST_FIRST = Comparator.comparing(ObjectMeta::getCreationTimestamp)
            .thenComparing(ObjectMeta::getName)
            .thenComparing(ObjectMeta::getNamespace);

    private final Parts parts = new Parts();
    private final SettingsView zone;
    private final Certificates certificates;
    private final RetiredCertificates retired;
    private final DomainVerifier verifier;
    private final BucketHosts bucketHosts;
    private final Clock clock;
    private final SharedIndexInformer<CustomDomain> domains;
    private final WorkQueue<String> queue = new WorkQueue<>();
    private final AtomicBoolean isWildcardStale = new AtomicBoolean();
    private Instant wildcardDueAt = Instant.EPOCH;
    private volatile Instant regionDueAt = Instant.EPOCH;
    private Instant sweepAt = Instant.EPOCH;
    private String configuration = "";

    public DomainController(KubernetesClient client, ZoneCache cache, SettingsView zone, Clock clock) {
        this.zone = zone;
        this.clock = clock;
        certificates = new Certificates(client, clock);
        retired = new RetiredCertificates(client, clock);
        verifier = new DomainVerifier(client, cache, certificates, this::exceedsLimit, clock);
        bucketHosts = new BucketHosts(cache, zone);
        domains =
                parts.keep(client.resources(CustomDomain.class).inAnyNamespace().runnableInformer(0));
        domains.addIndexers(
                Map.of(BY_NAME, domain -> List.of(domain.getMetadata().getName())));
        domains.addEventHandler(ChangeHandler.of(this::add, this::add));
        domains.exceptionHandler((_, _) -> true);
        parts.keep(Workers.start("domain", WORKERS, queue, this::reconcile));
        // A warm-up run of the controllers has no settings.
        if (zone.first().isDone()) {
            var _ = domains.start().thenRun(this::addAll);
            zone.onChange(this::addAll);
            bucketHosts.onChange(queue::add);
            follow(cache.buckets(), CustomDomain.Spec::bucket);
            follow(cache.applications(), CustomDomain.Spec::application);
            parts.keep(Daemon.start("wildcard", Set.of(KubernetesClientException.class), this::tendWildcard));
            parts.keep(Daemon.start("regional-wildcard", Set.of(KubernetesClientException.class), this::tendRegion));
            parts.keep(Daemon.start("acme-settings", Set.of(KubernetesClientException.class), this::poll));
        }
    }

    private void add(CustomDomain domain) {
        queue.add(domain.getMetadata().getName());
    }

    /** Checks a domain again when what it serves is created or deleted. */
    private <T extends HasMetadata> void follow(
            SharedIndexInformer<T> targets, Function<CustomDomain.Spec, String> nameIn) {
        Consumer<T> check = target ->
                ConsistentIndex.read(
                                domains.getIndexer(),
                                Cache.NAMESPACE_INDEX,
                                target.getMetadata().getNamespace())
                        .stream()
                        .filter(domain -> domain.getSpec() != null
                                && nameIn.apply(domain.getSpec())
                                        .equals(target.getMetadata().getName()))
                        .forEach(this::add);
        targets.addEventHandler(ChangeHandler.comparing(
                (before, target) -> {
                    // An application has no host until its first status.
                    if (before == null || (before instanceof Application old && old.getStatus() == null)) {
                        check.accept(target);
                    }
                },
                check));
    }

    private void addAll() {
        isWildcardStale.set(true);
        regionDueAt = Instant.EPOCH;
        domains.getStore().list().forEach(this::add);
        bucketHosts.all().forEach(queue::add);
    }

    private Duration tendWildcard() throws InterruptedException {
        if (isWildcardStale.getAndSet(false)) {
            wildcardDueAt = Instant.EPOCH;
        }
        ZoneSettings settings = zone.get();
        if (!settings.edge().acme().isEmpty() && !clock.instant().isBefore(wildcardDueAt)) {
            Duration pause =
                    certificates.tend(Hostnames.suffix(settings), settings).lookAfter();
            wildcardDueAt = clock.instant().plus(bounded(pause));
        }
        return SOONEST;
    }

    private Duration tendRegion() throws InterruptedException {
        ZoneSettings settings = zone.get();
        Optional<String> domain = zone.regionalDomain();
        if (domain.isPresent()
                && !settings.edge().acme().isEmpty()
                && !clock.instant().isBefore(regionDueAt)) {
            Duration pause = certificates.tendRegion(domain.get(), settings).lookAfter();
            regionDueAt = clock.instant().plus(bounded(pause));
        }
        return SOONEST;
    }

    private Duration poll() {
        ZoneSettings settings = zone.get();
        if (settings.edge().acme().isEmpty()) {
            return SOONEST;
        }
        String current = certificates.configuration(settings);
        if (!current.equals(configuration)) {
            configuration = current;
            addAll();
        }
        if (!clock.instant().isBefore(sweepAt)) {
            // This also finds the Secrets of domains that were removed while no master was running.
            retired.sweep().stream().filter(name -> claimsOf(name).isEmpty()).forEach(queue::add);
            sweepAt = clock.instant().plus(SWEEP_INTERVAL);
        }
        return BINDINGS_POLL;
    }

    /** {@code tend} orders or renews a certificate if that is due. {@code retire} withdraws it from the routers. */
    private void reconcile(String name) throws InterruptedException {
        if (zone.regionalDomain().equals(Optional.of(name))) {
            return; // no project can claim it, and its Secret must not be retired
        }
        if (!domains.hasSynced()) {
            queue.addAfter(name, SOONEST);
            return;
        }
        ZoneSettings settings = zone.get();
        List<CustomDomain> claims = claimsOf(name);
        boolean isBucketHost = bucketHosts.contains(name);
        if (isBucketHost) {
            queue.addAfter(name, bounded(certificates.tend(name, settings).lookAfter()));
        }
        if (!claims.isEmpty()) {
            queue.addAfter(name, bounded(verifier.reconcile(name, claims, settings)));
        } else if (!isBucketHost && !name.equals(Hostnames.suffix(settings))) {
            retired.retire(name);
        }
    }

    /** The verified claim comes first, so that a tie in DNS does not move a domain. */
    private List<CustomDomain> claimsOf(String name) {
        return ConsistentIndex.read(domains.getIndexer(), BY_NAME, name).stream()
                .sorted(Comparator.comparing((CustomDomain domain) -> !domain.verified())
                        .thenComparing(CustomDomain::getMetadata, OLDEST_FIRST))
                .toList();
    }

    private boolean exceedsLimit(CustomDomain domain) {
        ObjectMeta own = domain.getMetadata();
        return ConsistentIndex.read(domains.getIndexer(), Cache.NAMESPACE_INDEX, own.getNamespace()).stream()
                        .filter(other -> OLDEST_FIRST.compare(other.getMetadata(), own) < 0)
                        .count()
                >= CustomDomain.MAX_OF_A_PROJECT;
    }

    private static Duration bounded(Duration pause) {
        return Duration.ofMillis(Math.clamp(pause.toMillis(), SOONEST.toMillis(), LATEST.toMillis()));
    }

    @Override
    public void close() {
        parts.close();
    }
}
