// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.zone.application.ApplicationController;
import net.statemesh.zone.application.Replacements;
import net.statemesh.zone.autoscale.AutoscaleController;
import net.statemesh.zone.backup.BackupController;
import net.statemesh.zone.binding.Bindings;
import net.statemesh.zone.binding.SchedulingController;
import net.statemesh.zone.bucket.BucketController;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ReplicaOwners;
import net.statemesh.zone.cache.WorkloadKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.certificate.DomainController;
import net.statemesh.zone.database.DatabaseController;
import net.statemesh.zone.deleted.DeletedStoreController;
import net.statemesh.zone.deleted.Retention;
import net.statemesh.zone.drain.DrainController;
import net.statemesh.zone.drain.DrainedNodes;
import net.statemesh.zone.drain.PauseController;
import net.statemesh.zone.drain.Rebalancer;
import net.statemesh.zone.drain.RefusalController;
import net.statemesh.zone.election.ElectionController;
import net.statemesh.zone.election.Evacuation;
import net.statemesh.zone.election.NodeSetSource;
import net.statemesh.zone.election.SeatMarks;
import net.statemesh.zone.election.Seats;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.files.FileSystemController;
import net.statemesh.zone.health.HealthController;
import net.statemesh.zone.ingress.GatewayController;
import net.statemesh.zone.ingress.IngressController;
import net.statemesh.zone.install.PublicAuthority;
import net.statemesh.zone.inuse.InUseController;
import net.statemesh.zone.member.MemberController;
import net.statemesh.zone.node.CordonEvents;
import net.statemesh.zone.node.NodeController;
import net.statemesh.zone.node.NodeStatusWriter;
import net.statemesh.zone.node.OrphanedPods;
import net.statemesh.zone.node.OtherNodes;
import net.statemesh.zone.podgroup.PodGroupController;
import net.statemesh.zone.project.ProjectController;
import net.statemesh.zone.project.ProjectTriggers;
import net.statemesh.zone.project.SuspensionController;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.run.RunController;
import net.statemesh.zone.service.ServiceController;
import net.statemesh.zone.vm.VmController;
import net.statemesh.zone.workload.NodeNews;
import net.statemesh.zone.workload.WorkloadController;
import net.statemesh.zone.workload.WorkloadTriggers;

/** The controllers and the scheduler, which run for one term of leadership. */
final class Controllers implements AutoCloseable {
    /** How often the public CA is recreated if it was deleted. Routers that start meanwhile wait for it. */
    private static final Duration CA_CHECK_INTERVAL = Duration.ofSeconds(10);

    private final Parts parts = new Parts();

    private Controllers() {}

    /**
     * Starts all controllers on the current content of the view.
     *
     * @param guarded a client that writes only while this master leads
     */
    static Controllers start(KubernetesClient guarded, MasterConfig config, MasterView view, Clock clock) {
        Controllers controllers = new Controllers();
        try {
            controllers.startAll(guarded, config, view, clock);
            return controllers;
        } catch (RuntimeException | Error e) {
            controllers.close();
            throw e;
        }
    }

    /** Starts each listener before the components that notify it. */
    private void startAll(KubernetesClient guarded, MasterConfig config, MasterView view, Clock clock) {
        ZoneCache cache = view.cache();
        EventRecorder events = parts.keep(new EventRecorder(guarded, config.identity(), clock));
        CordonEvents.register(cache, events);
        WorkQueue<String> projects = new WorkQueue<>();
        NodeStatusWriter marks = new NodeStatusWriter(guarded, events, clock);
        boolean runsWorkloads = cache.runsWorkloads();
        ReplicaOwners owners = runsWorkloads ? ReplicaOwners.APPLICATIONS_AND_WORKLOADS : ReplicaOwners.APPLICATIONS;
        WorkloadTriggers workloads = new WorkloadTriggers(cache, view.workloads());
        Consumer<String> nodeChanged = runsWorkloads
                ? node -> {
                    view.triggers().nodeChanged(node);
                    workloads.nodeChanged(node);
                }
                : view.triggers()::nodeChanged;
        BiConsumer<ObjectKey, Duration> requeueAfter = (owner, delay) -> WorkloadKey.ofOwner(owner)
                .ifPresentOrElse(
                        workload -> workloads.addAfter(workload, delay),
                        () -> view.applications().addAfter(owner, delay));
        Optional<HealthController> health = Optional.ofNullable(config.health())
                .map(listen -> parts.keep(new HealthController(guarded, cache, events, marks, listen, nodeChanged)));
        String members = config.members();
        if (members != null) {
            parts.keep(new MemberController(guarded, cache, members, clock));
        }
        OtherNodes others = new OtherNodes(guarded, cache, System::nanoTime);
        NodeController nodes = parts.keep(new NodeController(
                cache,
                marks,
                new OrphanedPods(guarded, cache, events, runsWorkloads),
                others,
                nodeChanged,
                node -> health.filter(protocol -> protocol.covers(node)).isPresent(),
                System::nanoTime));
        view.triggers().register();
        ProjectTriggers.register(cache, projects);
        parts.keep(new ProjectController(guarded, cache, view.pods(), projects, config.identity(), clock));
        parts.keep(new SuspensionController(guarded, cache, events));
        parts.keep(new DrainController(guarded, cache, events, owners, clock));
        Seats seats = new Seats();
        NodeSetSource chain = config.chain();
        if (chain != null) {
            parts.keep(new ElectionController(guarded, cache, view.settings(), chain, seats));
            parts.keep(new SeatMarks(guarded, cache, seats, events, clock));
        }
        if (runsWorkloads) {
            parts.keep(new RefusalController(guarded, cache, events, clock));
            parts.keep(new PauseController(guarded, cache, seats::of, clock));
        }
        Evacuation evacuation = parts.keep(
                new Evacuation(cache, seats, owners, owner -> requeueAfter.accept(owner, Duration.ZERO), clock));
        DrainedNodes drained = new DrainedNodes(cache, others, nodeChanged);
        NodeNews news = new NodeNews(
                nodes::life,
                node -> health.filter(protocol -> protocol.isFenced(node)).isPresent(),
                (owner, node) -> drained.by(node).or(() -> evacuation.by(owner, node)),
                seats::of);
        Replacements replacements = new Replacements(cache, nodes::life, events, owners, requeueAfter, clock);
        parts.keep(new ApplicationController(
                guarded,
                cache,
                view.pods(),
                view.settings(),
                nodes::life,
                news.drainedBy(),
                replacements,
                events,
                view.applications(),
                config.identity(),
                clock));
        parts.keep(new ServiceController(guarded, cache));
        if (runsWorkloads) {
            parts.keep(new PodGroupController(guarded, cache.pods()));
        }
        IngressController ingresses =
                parts.keep(new IngressController(guarded, cache, view.settings(), events, view.applications()::add));
        GatewayController gateways = parts.keep(new GatewayController(guarded, cache, view.settings(), clock));
        view.settings().onChange(ingresses::judgeAll);
        view.settings().onChange(gateways::judgeAll);
        parts.keep(new AutoscaleController(guarded, cache, events, clock));
        parts.keep(new RunController(guarded, cache, view.settings(), nodes::life, events, clock));
        parts.keep(new BackupController(guarded, cache, events));
        parts.keep(new VmController(guarded, cache, events));
        Retention retention = new Retention(guarded, cache, clock);
        parts.keep(new DeletedStoreController(retention));
        parts.keep(new BucketController(guarded, cache, view.settings(), config.images(), events, retention));
        parts.keep(
                new DatabaseController(guarded, cache, config.images(), events, retention, config.identity(), clock));
        parts.keep(new DomainController(guarded, cache, view.settings(), clock));
        parts.keep(new FileSystemController(guarded, cache, config.images(), retention));
        parts.keep(new InUseController(guarded, view.workloads()));
        PublicAuthority authority = new PublicAuthority(guarded);
        parts.keep(Daemon.start("public-ca", Set.of(KubernetesClientException.class), () -> {
            // A rehearsal has no settings.
            if (view.settings().first().isDone()) {
                authority.ensure(view.settings().get());
            }
            return CA_CHECK_INTERVAL;
        }));
        SchedulingController scheduler = parts.keep(new SchedulingController(
                cache, new Bindings(guarded, events, clock), seats, config.onlyScheduler() || runsWorkloads));
        scheduler.follow(view.settings());
        parts.keep(scheduler.followPrices(guarded));
        parts.keep(scheduler.followLoads(guarded));
        parts.keep(Daemon.start(
                "rebalancer",
                Set.of(KubernetesClientException.class),
                new Rebalancer(guarded, cache, scheduler::wouldSpread, clock)));
        if (runsWorkloads) {
            seats.listen(workloads::nodesChanged);
            parts.keep(new WorkloadController(guarded, view.workloads(), workloads, news, replacements, events, clock));
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
