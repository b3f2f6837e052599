// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.ingress;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.api.model.networking.v1.IngressLoadBalancerIngress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressLoadBalancerIngressBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.domain.CustomDomain;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.api.ingress.IngressNames;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.plan.ingress.IngressVerdict;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;

/** Grants hosts to the Ingresses of the zone's class by writing them to the status, and reports problems as Events. */
public final class IngressController implements AutoCloseable {
    /** Warnings are repeated, because Events expire after an hour and an Ingress has no conditions. */
    private static final Duration REMINDER = Duration.ofMinutes(30);

    /** The limit per Ingress. */
    private static final int MAX_WARNINGS = 16;

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final Supplier<ZoneSettings> zone;
    private final EventRecorder events;
    private final Consumer<ObjectKey> applications;
    private final WorkQueue<ObjectKey> queue = new WorkQueue<>();
    private final HostIndex ingressHosts = new HostIndex();
    private final HostIndex applicationHosts = new HostIndex();
    private final Map<ObjectKey, List<Entrypoint>> guardedEntrypoints = new ConcurrentHashMap<>();
    private final Map<ObjectKey, Reported> said = new HashMap<>();
    private final Workers<ObjectKey> worker;

    private record Reported(String uid, List<IngressVerdict.Warning> warnings, long sinceNanos) {}

    /**
     * Starts the controller. The cache must be synced.
     *
     * @param applications requeues an application that claims a host of a changed Ingress
     */
    public IngressController(
            KubernetesClient client,
            ZoneCache cache,
            Supplier<ZoneSettings> zone,
            EventRecorder events,
            Consumer<ObjectKey> applications) {
        this.client = client;
        this.cache = cache;
        this.zone = zone;
        this.events = events;
        this.applications = applications;
        cache.everyService().listen(this::addAllIn, this::judgeAll);
        cache.ingresses()
                .addEventHandler(ChangeHandler.of(each -> changed(each, hosts(each)), gone -> changed(gone, Set.of())));
        cache.ingressClasses().addEventHandler(ChangeHandler.of(_ -> judgeAll(), _ -> judgeAll()));
        cache.applications()
                .addEventHandler(ChangeHandler.of(each -> changed(each, hosts(each)), gone -> changed(gone, Set.of())));
        cache.domains().addEventHandler(ChangeHandler.of(this::changed, this::changed));
        // A single worker serializes the grants among Ingresses.
        worker = Workers.start("ingress", 1, queue, this::reconcile);
    }

    private void changed(Ingress ingress, Set<String> hosts) {
        Set<String> moved = ingressHosts.put(ObjectKey.of(ingress), hosts);
        queue.add(ObjectKey.of(ingress));
        ingressHosts.withAnyOf(moved).forEach(queue::add);
        applicationHosts.withAnyOf(moved).forEach(applications);
    }

    private void changed(Application application, Set<String> hosts) {
        // A guard is a rule that restricts access, such as a password. Routers also apply an entrypoint's guard to the
        // project's Ingress paths that have the same backend, on any host, and the Events of those Ingresses report it.
        // A changed guard therefore requeues every Ingress in the namespace.
        List<Entrypoint> guarded = hosts.isEmpty() || application.getSpec() == null
                ? List.of()
                : application.getSpec().entrypoints().stream()
                        .filter(each -> each.rules() != null && each.rules().restrictsAccess())
                        .toList();
        ObjectKey key = ObjectKey.of(application);
        List<Entrypoint> before =
                guarded.isEmpty() ? guardedEntrypoints.remove(key) : guardedEntrypoints.put(key, guarded);
        if (!guarded.equals(Objects.requireNonNullElse(before, List.of()))) {
            addAllIn(key.namespace());
        }
        ingressHosts
                .withAnyOf(applicationHosts.put(ObjectKey.of(application), hosts))
                .forEach(queue::add);
    }

    private void changed(CustomDomain domain) {
        ingressHosts.withAnyOf(Set.of(domain.getMetadata().getName())).forEach(queue::add);
    }

    private Set<String> hosts(Ingress ingress) {
        ZoneSettings now = zone.get();
        return Stream.of(
                        IngressNames.wanted(ingress, now),
                        IngressNames.held(ingress),
                        List.of(IngressNames.generated(ingress, now)))
                .flatMap(List::stream)
                .collect(Collectors.toSet());
    }

    private static Set<String> hosts(Application application) {
        return Stream.concat(
                        Stream.ofNullable(application.getSpec())
                                .flatMap(spec -> spec.entrypoints().stream())
                                .map(Entrypoint::host)
                                .filter(Objects::nonNull),
                        application.state().hosts().stream())
                .collect(Collectors.toSet());
    }

    private void addAllIn(String namespace) {
        cache.ingressIndex().ofProject(namespace).forEach(ingress -> queue.add(ObjectKey.of(ingress)));
    }

    /** Queues all Ingresses, for example after a settings change. */
    public void judgeAll() {
        cache.ingresses().getStore().list().forEach(ingress -> queue.add(ObjectKey.of(ingress)));
    }

    private void reconcile(ObjectKey key) {
        Ingress ingress = cache.ingresses().getStore().getByKey(key.toString());
        if (ingress == null) {
            said.remove(key);
            return;
        }
        ZoneSettings now = zone.get();
        List<IngressClass> classes = cache.ingressClasses().getStore().list();
        boolean ours = IngressClasses.isOurs(ingress, classes);
        if (ours && !cache.everyService().areKnown()) {
            return;
        }
        IngressVerdict verdict = ours
                ? IngressVerdict.of(
                        ingress,
                        IngressHosts.around(ingress, cache, now),
                        name -> cache.everyService().find(key.namespace(), name))
                : IngressVerdict.ofForeign(ingress, classes, now);
        if (!verdict.hosts().equals(IngressNames.held(ingress))) {
            write(ingress, verdict.hosts(), ours);
            if (ours && !verdict.hosts().isEmpty() && hasServedPath(ingress, now)) {
                events.record(
                        ingress,
                        EventRecorder.NORMAL,
                        Reason.INGRESS_SERVED,
                        "served at "
                                + verdict.hosts().stream().map(now::httpsUrl).collect(Collectors.joining(", ")));
            }
        }
        warn(key, ingress, verdict.warnings().stream().limit(MAX_WARNINGS).toList());
    }

    private boolean hasServedPath(Ingress ingress, ZoneSettings now) {
        return IngressHosts.around(ingress, cache, now).rulesOf(ingress).paths().stream()
                .anyMatch(path -> path.refused() == null);
    }

    /** Fails with a conflict if the Ingress has changed. */
    private void write(Ingress ingress, List<String> hosts, boolean ours) {
        List<IngressLoadBalancerIngress> entries = ours
                ? hosts.stream()
                        .map(host -> new IngressLoadBalancerIngressBuilder()
                                .withHostname(host)
                                .build())
                        .toList()
                : ingress.getStatus().getLoadBalancer().getIngress().stream()
                        .filter(entry -> entry.getHostname() == null || hosts.contains(entry.getHostname()))
                        .toList();
        client.resource(new IngressBuilder(ingress)
                        .withNewStatus()
                        .withNewLoadBalancer()
                        .withIngress(entries)
                        .endLoadBalancer()
                        .endStatus()
                        .build())
                .updateStatus();
    }

    private void warn(ObjectKey key, Ingress ingress, List<IngressVerdict.Warning> warnings) {
        String uid = ingress.getMetadata().getUid();
        long now = System.nanoTime();
        Reported last = said.remove(key);
        Reported before = last != null && last.uid().equals(uid) && now - last.sinceNanos() < REMINDER.toNanos()
                ? last
                : new Reported(uid, List.of(), now);
        warnings.stream()
                .filter(warning -> !before.warnings().contains(warning))
                .forEach(warning -> events.record(ingress, EventRecorder.WARNING, warning.reason(), warning.message()));
        if (!warnings.isEmpty()) {
            said.put(key, new Reported(uid, warnings, before.sinceNanos()));
            queue.addAfter(key, REMINDER.minusNanos(now - before.sinceNanos()));
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
