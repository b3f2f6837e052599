// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.PortPool;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectQuota;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.api.run.Run;
import net.statemesh.api.validation.ApplicationValidation;
import net.statemesh.api.validation.KubeletValidation;
import net.statemesh.api.validation.PodAnnotations;
import net.statemesh.api.validation.Violation;
import net.statemesh.zone.cache.ApplicationIndex;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.PodView;
import net.statemesh.zone.cache.ReplicaOwners;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.exact.ExactStatus;
import net.statemesh.zone.ingress.IngressHosts;
import net.statemesh.zone.plan.application.Action;
import net.statemesh.zone.plan.application.Allowance;
import net.statemesh.zone.plan.application.ApplicationPlanner;
import net.statemesh.zone.plan.application.Claims;
import net.statemesh.zone.plan.application.LastApplied;
import net.statemesh.zone.plan.application.Observation;
import net.statemesh.zone.plan.application.Plan;
import net.statemesh.zone.plan.application.PortAllocation;
import net.statemesh.zone.plan.project.ProjectBandwidth;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles each Application's releases, pods, scheduled runs and status with its spec.
 *
 * <p>A reconciliation first assigns a missing ID, public ports or the replicas that the spend limit admits, each in a
 * status write of its own that triggers the next reconciliation. It then builds an {@link Observation}, gets a
 * {@link Plan} from the pure {@link ApplicationPlanner}, and applies it in order: releases, volumes and files, pods,
 * runs, status. A rollback restores the spec and ends the pass. Pod creation can be deferred by {@link Replacements},
 * or by {@link Refusals} after the API server has rejected a pod.
 *
 * <p>The cache lags behind the API server, so the controller overlays its own recent writes on it. Updates and pod
 * deletions carry a resource version, and a conflict requeues the application.
 *
 * <p>Four workers share a queue that gives each application to one worker at a time.
 */
public final class ApplicationController implements AutoCloseable {
    private static final int WORKERS = 4;
    private static final Duration CLAIM_INTERVAL = Duration.ofMinutes(5);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final PodView pods;
    private final Supplier<ZoneSettings> zone;
    private final Function<String, NodeLife> nodes;
    private final BiFunction<ObjectKey, String, Optional<String>> drainedBy;
    private final WrittenReleases releases;
    private final ReleaseActions releaseActions;
    private final Instant watchingSince;
    private final Clock clock;
    private final String actor;
    private final ReplicaActions actions;
    private final MountWriter mounts;
    private final AdmittedReplicas admission;
    private final RandomNames names = new RandomNames();
    private final Refusals refusals = new Refusals(System::nanoTime);
    private final WrittenApplications written = new WrittenApplications();
    private final AddressGrants addresses;
    private final WorkQueue<ObjectKey> queue;
    private final Replacements replacements;
    private final Workers<ObjectKey> workers;

    public ApplicationController(
            KubernetesClient client,
            ZoneCache cache,
            PodView pods,
            Supplier<ZoneSettings> zone,
            Function<String, NodeLife> nodes,
            Function<String, Optional<String>> drainedBy,
            EventRecorder events,
            WorkQueue<ObjectKey> queue,
            String actor,
            Clock clock) {
        this(
                client,
                cache,
                pods,
                zone,
                nodes,
                (application, node) -> drainedBy.apply(node),
                events,
                queue,
                actor,
                clock);
    }

    /**
     * Starts the controller.
     *
     * @param drainedBy returns the actor that wants an application off a node, if any
     */
    public ApplicationController(
            KubernetesClient client,
            ZoneCache cache,
            PodView pods,
            Supplier<ZoneSettings> zone,
            Function<String, NodeLife> nodes,
            BiFunction<ObjectKey, String, Optional<String>> drainedBy,
            EventRecorder events,
            WorkQueue<ObjectKey> queue,
            String actor,
            Clock clock) {
        this(
                client,
                cache,
                pods,
                zone,
                nodes,
                drainedBy,
                new Replacements(cache, nodes, events, ReplicaOwners.APPLICATIONS, queue::addAfter, clock),
                events,
                queue,
                actor,
                clock);
    }

    /**
     * Starts the controller.
     *
     * @param replacements the rate limiter shared with other controllers that replace lost pods
     */
    public ApplicationController(
            KubernetesClient client,
            ZoneCache cache,
            PodView pods,
            Supplier<ZoneSettings> zone,
            Function<String, NodeLife> nodes,
            BiFunction<ObjectKey, String, Optional<String>> drainedBy,
            Replacements replacements,
            EventRecorder events,
            WorkQueue<ObjectKey> queue,
            String actor,
            Clock clock) {
        this.client = client;
        this.cache = cache;
        this.pods = pods;
        this.zone = zone;
        this.nodes = nodes;
        this.drainedBy = drainedBy;
        this.actions = new ReplicaActions(client, events, clock);
        this.mounts = new MountWriter(client, events);
        this.admission = new AdmittedReplicas(cache, pods, written, events);
        this.addresses = new AddressGrants(client, cache, written, zone, queue, clock);
        this.releases = new WrittenReleases(cache);
        this.releaseActions = new ReleaseActions(client, events, releases);
        this.replacements = replacements;
        this.watchingSince = clock.instant();
        this.queue = queue;
        this.actor = actor;
        this.clock = clock;
        cache.applications().addEventHandler(ChangeHandler.of(present -> {}, actions::deleted));
        this.workers = Workers.start("application", WORKERS, queue, this::reconcile);
    }

    @Override
    public void close() {
        workers.close();
    }

    private void reconcile(ObjectKey key) {
        Application cached = cache.applications().getIndexer().getByKey(key.toString());
        // A status that is planned from an older version than the last one written would only be rejected.
        Application application = cached == null ? null : written.newer(cached);
        if (application == null || application.isMarkedForDeletion() || application.getSpec() == null) {
            refusals.forget(key);
            mounts.forget(key);
            written.forget(key);
            releases.forget(key);
            replacements.forget(key);
            addresses.recordReleasedPorts();
            return;
        }
        ApplicationStatus status = application.getStatus();
        if (status == null || status.id() == null) {
            assignId(application);
            return;
        }
        Optional<String> concealment = LastApplied.concealingPatch(application);
        if (concealment.isPresent()) {
            written.wrote(client.resource(application).patch(PatchContext.of(PatchType.JSON_MERGE), concealment.get()));
            queue.add(key);
            return;
        }
        String id = status.id();
        addresses.grant(key, application, status, () -> planAndApply(key, application, status, id));
    }

    private void planAndApply(ObjectKey key, Application application, ApplicationStatus status, String id) {
        Optional<String> refused = refusals.current(key, application);
        Observation seen = observe(key, application, id, refused.orElse(""));
        if (seen.violations().isEmpty() && !admission.ensure(application, this::writeStatus)) {
            return;
        }
        Plan plan = ApplicationPlanner.plan(seen);
        releaseActions.perform(application, plan.releases());
        if (plan.rollsBack()) {
            return; // Writing the spec requeues the application.
        }
        if (refused.isPresent()) {
            List<Action> allowed = plan.actions().stream()
                    .filter(action -> !(action instanceof Action.Create))
                    .toList();
            actions.perform(application, allowed, pods);
            // The change that caused this reconciliation has cancelled the scheduled retry.
            queue.addAfter(key, refusals.pauseLeft(key));
        } else {
            List<Action> admitted = replacements.admit(application, seen.pods(), plan.actions()).stream()
                    .map(action -> action instanceof Action.Create(Pod pod, String reason)
                            ? new Action.Create(
                                    ProjectBandwidth.held(cache.withPodDefaults(pod), project(key.namespace())), reason)
                            : action)
                    .toList();
            // This controller does not watch PersistentVolumeClaims. It polls, so that it recreates a deleted claim
            // before the unmounted volume expires.
            if (!application.getSpec().volumes().isEmpty()
                    && seen.pods().stream().allMatch(pod -> pod.getSpec().getNodeName() == null)) {
                mounts.forget(key);
                queue.addAfter(key, CLAIM_INTERVAL);
            }
            mounts.prepare(seen, admitted);
            String refusal = actions.perform(application, admitted, pods);
            if (!refusal.isEmpty()) {
                refusals.note(key, application, refusal);
                plan = ApplicationPlanner.plan(observe(key, application, id, refusal));
                queue.addAfter(key, refusals.pauseLeft(key));
            } else if (admitted.stream().anyMatch(Action.Create.class::isInstance)) {
                refusals.forget(key);
            }
        }
        plan.runs().forEach(this::start);
        if (!plan.status().equals(status)) {
            writeStatus(application, plan.status());
            admission.report(application, plan.status());
        }
        if (plan.recheckAfter() != null) {
            queue.addAfter(key, plan.recheckAfter());
        }
    }

    /** Creates the run. An existing run with its name is the same one, which the watch has not shown yet. */
    private void start(Run run) {
        client.resource(run).createOr(_ -> run);
    }

    private Observation observe(ObjectKey key, Application application, String id, String refusal) {
        String uid = application.getMetadata().getUid();
        List<Pod> replicas = pods.ofApplication(key).stream()
                .filter(pod -> isOwnedBy(pod, uid))
                .toList();
        ProjectSpec project = project(key.namespace());
        ProjectQuota quota = project == null ? null : project.quota();
        return new Observation(
                application,
                id,
                replicas,
                releases.of(key, uid),
                zone.get(),
                violations(application, project),
                quota == null ? Allowance.UNLIMITED : Allowance.left(quota, pods.ofProject(key.namespace()), nodes),
                nodes,
                node -> drainedBy.apply(key, node),
                this::isVouched,
                refusal,
                actor,
                watchingSince,
                clock.instant(),
                cache.runsOfApplication(key).stream()
                        .filter(run -> isOwnedBy(run, uid))
                        .toList());
    }

    private boolean isVouched(String name) {
        Node node = cache.nodes().getIndexer().getByKey(name);
        return node != null && TrustTier.of(node) == TrustTier.VOUCHED;
    }

    private List<Violation> violations(Application application, @Nullable ProjectSpec project) {
        Claims claims = new Claims(application, rivals(application, project));
        List<Violation> violations = new ArrayList<>(ApplicationValidation.check(
                application.getMetadata().getName(),
                application.getSpec(),
                zone.get(),
                IngressHosts.before(claims, application, cache, zone.get())));
        if (!cache.isOwnEngine()) {
            violations.addAll(KubeletValidation.check(application.getSpec()));
            violations.addAll(PodAnnotations.check(application.getSpec()));
        }
        for (PortPool pool : PortPool.values()) {
            new PortAllocation(pool).missing(application, zone.get()).forEach(violations::add);
        }
        claims.outsideQuota(
                        project == null ? null : project.quota(),
                        cache.fileSystemsOfProject(application.getMetadata().getNamespace()))
                .ifPresent(violations::add);
        ApplicationValidation.abovePriority(application.getSpec(), project).ifPresent(violations::add);
        return List.copyOf(violations);
    }

    /** The application itself, and all that compete with it for a host or for its project's quota. */
    private List<Application> rivals(Application application, @Nullable ProjectSpec project) {
        ApplicationIndex index = cache.applicationIndex();
        boolean hasQuota =
                project != null && project.quota() != null && project.quota().limitsWorkloads();
        Map<ObjectKey, Application> rivals = new HashMap<>();
        Consumer<Application> add = rival -> rivals.putIfAbsent(ObjectKey.of(rival), rival);
        add.accept(application);
        ApplicationIndex.hosts(application).forEach(host -> index.claiming(host).forEach(add));
        if (hasQuota) {
            index.ofProject(application.getMetadata().getNamespace()).forEach(add);
        }
        return written.over(List.copyOf(rivals.values()));
    }

    private @Nullable ProjectSpec project(String namespace) {
        Project project = cache.projects().getIndexer().getByKey(namespace);
        return project == null ? null : project.getSpec();
    }

    private static boolean isOwnedBy(HasMetadata part, String uid) {
        return part.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> Boolean.TRUE.equals(owner.getController()) && uid.equals(owner.getUid()));
    }

    /** Assigns the ID in a write of its own, because everything created later carries it. */
    private void assignId(Application application) {
        String id = names.next();
        while (cache.applicationIndex().hasId(id)) {
            id = names.next();
        }
        writeStatus(application, ApplicationStatus.pending(id));
    }

    /** Fails with a conflict if the application has changed. */
    private void writeStatus(Application application, ApplicationStatus status) {
        written.wrote(ExactStatus.write(client, Application::new, application, status));
    }
}
