// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.database;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Application;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.database.Database;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.project.Suspension;
import net.statemesh.databases.declaration.AgentContract;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Status;
import net.statemesh.machine.Json;
import net.statemesh.machine.Parts;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.cache.ZoneDependents;
import net.statemesh.zone.deleted.Retention;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.exact.ExactFinalizers;
import net.statemesh.zone.exact.ExactStatus;
import net.statemesh.zone.image.ServiceImages;
import net.statemesh.zone.managed.AdminClient;
import net.statemesh.zone.managed.ManagedServers;
import net.statemesh.zone.plan.bucket.Obstacle;
import net.statemesh.zone.plan.database.AgentReports;
import net.statemesh.zone.plan.database.DatabaseObservation;
import net.statemesh.zone.plan.database.DatabasePlanner;
import net.statemesh.zone.plan.database.DatabaseStep;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.jspecify.annotations.Nullable;

/** Observes each database and its agent, carries out the planned steps, and writes the status. */
public final class DatabaseController implements AutoCloseable {
    /** An agent that does not respond holds a worker for seconds. */
    private static final int WORKERS = 8;

    /** Agents, Secrets and claims are not watched, so they are read again after this time. */
    private static final Duration RESYNC = Duration.ofSeconds(20);

    private static final Duration MIN_POLL = Duration.ofMillis(250);

    /** While a change is under way, the pause between passes is this fraction of the time since the last event. */
    private static final int POLL_DIVISOR = 20;

    private static final int SECRET_BYTES = 20;

    /** These reasons describe progress, and are no cause for a warning. */
    private static final Set<String> ORDINARY =
            Set.of(Reason.READY, Reason.BACKUP_PENDING, Reason.ROTATION_PENDING, Reason.DELETING);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final ServiceImages images;
    private final EventRecorder events;
    private final Retention retention;
    private final String actor;
    private final Clock clock;
    private final AdminClient<Status> agents = new AdminClient<>(AgentContract.ADMIN_PORT, Status.class);
    private final WorkQueue<ObjectKey> queue = new WorkQueue<>();
    private final Map<ObjectKey, Long> lastEventNanos = new ConcurrentHashMap<>();

    /** The result of the last status write, which the cache may not have yet. */
    private final Map<ObjectKey, Database> written = new ConcurrentHashMap<>();

    private final SecureRandom random = new SecureRandom();
    private final Parts parts = new Parts();

    public DatabaseController(
            KubernetesClient client,
            ZoneCache cache,
            ServiceImages images,
            EventRecorder events,
            Retention retention,
            String actor,
            Clock clock) {
        this.client = client;
        this.cache = cache;
        this.images = images;
        this.events = events;
        this.retention = retention;
        this.actor = actor;
        this.clock = clock;
        cache.databases()
                .addEventHandler(ChangeHandler.comparing(this::databaseChanged, gone -> enqueue(ObjectKey.of(gone))));
        cache.applications().addEventHandler(ChangeHandler.of(this::partChanged, this::partChanged));
        cache.buckets().addEventHandler(ChangeHandler.comparing(this::bucketChanged, this::partChanged));
        cache.pods().addEventHandler(ChangeHandler.of(this::podChanged, this::podChanged));
        retention.onChange(StoreKind.DATABASE, this::enqueue);
        parts.keep(agents);
        parts.keep(Workers.start("database", WORKERS, queue, this::reconcile));
    }

    /** The controller's own status writes cause no pass. */
    private void databaseChanged(@Nullable Database before, Database database) {
        if (before == null
                || !before.getMetadata().getUid().equals(database.getMetadata().getUid())
                || !before.getMetadata()
                        .getGeneration()
                        .equals(database.getMetadata().getGeneration())
                || before.isMarkedForDeletion() != database.isMarkedForDeletion()
                || !ObjectMetadata.annotations(before).equals(ObjectMetadata.annotations(database))) {
            enqueue(ObjectKey.of(database));
            Optional.ofNullable(database.getSpec().restore())
                    .map(DatabaseSpec.Restore::database)
                    .ifPresent(source ->
                            enqueue(new ObjectKey(database.getMetadata().getNamespace(), source)));
        }
    }

    /** The size of a bucket changes with every archived segment, and is of no interest. */
    private void bucketChanged(@Nullable Bucket before, Bucket bucket) {
        if (before == null
                || before.state().phase() != bucket.state().phase()
                || !before.state().observedGeneration().equals(bucket.state().observedGeneration())) {
            partChanged(bucket);
        }
    }

    private void partChanged(HasMetadata part) {
        String name = ObjectMetadata.labels(part).get(DatabaseNames.LABEL);
        if (name != null) {
            enqueue(new ObjectKey(part.getMetadata().getNamespace(), name));
        }
    }

    private void podChanged(Pod pod) {
        String application = ObjectMetadata.labels(pod).getOrDefault(Labels.APPLICATION, "");
        String prefix = DatabaseNames.server("");
        if (application.startsWith(prefix)) {
            enqueue(new ObjectKey(pod.getMetadata().getNamespace(), application.substring(prefix.length())));
        }
    }

    private void enqueue(ObjectKey key) {
        lastEventNanos.put(key, System.nanoTime());
        queue.add(key);
    }

    private void reconcile(ObjectKey key) throws InterruptedException {
        Database cached = cache.databases().getIndexer().getByKey(key.toString());
        if (cached == null
                || retention.isBeingRestored(cached)
                || (cached.isMarkedForDeletion() && !cached.hasFinalizer(Database.FINALIZER))) {
            lastEventNanos.remove(key);
            written.remove(key);
            return;
        }
        Database found = written.getOrDefault(key, cached);
        Database database = ObjectMetadata.version(found) > ObjectMetadata.version(cached) ? found : cached;
        boolean isSettled = false;
        if (!new ZoneDependents(client, cache, key.namespace()).isProjectActive()) {
            if (database.isMarkedForDeletion()) {
                // The parts go with the namespace.
                ExactFinalizers.remove(client, database, Database.FINALIZER);
            } else {
                leaveAlone(database, Obstacle.NO_PROJECT);
            }
        } else if (Suspension.of(cache.projects().getIndexer().getByKey(key.namespace()))
                .isPresent()) {
            leaveAlone(database, Obstacle.SUSPENDED);
        } else {
            isSettled = pass(ExactFinalizers.add(client, database, Database.FINALIZER));
        }
        long quietNanos = System.nanoTime() - lastEventNanos.computeIfAbsent(key, _ -> System.nanoTime());
        queue.addAfter(
                key,
                isSettled
                        ? RESYNC
                        : Duration.ofNanos(
                                Math.clamp(quietNanos / POLL_DIVISOR, MIN_POLL.toNanos(), RESYNC.toNanos())));
    }

    /** Nothing is created or deleted. */
    private void leaveAlone(Database database, Obstacle cause) {
        ProjectReads project =
                new ProjectReads(client, cache, database.getMetadata().getNamespace());
        DatabasePlanner planner = planner(database, project, new ServiceImages.Preparing(), null);
        planner.interrupt(cause);
        report(database, planner.status(actor));
    }

    /** Returns whether no change is expected soon. */
    private boolean pass(Database database) throws InterruptedException {
        ObjectKey key = ObjectKey.of(database);
        ProjectReads project = new ProjectReads(client, cache, key.namespace());
        String token = DatabasePlanner.token(database, project).orElse("");
        DatabaseObservation.Agent agent = token.isEmpty() ? null : agent(database, token);
        DatabasePlanner planner = planner(
                database, project, images.find(database.getSpec().engine().word(), () -> enqueue(key)), agent);
        List<DatabaseStep> steps = planner.plan();
        try {
            for (DatabaseStep step : steps) {
                carryOut(database, step, token);
            }
            if (steps.contains(new DatabaseStep.Finish())) {
                return true;
            }
        } catch (KubernetesClientException e) {
            planner.interrupt(ManagedServers.obstacleIn(e, "A change was refused"));
        } catch (IOException e) {
            planner.interrupt(new Obstacle(
                    Reason.DATABASE_UNAVAILABLE,
                    "The server's agent did not accept its settings: " + AgentReports.message(e.toString())));
        }
        report(database, planner.status(actor));
        return planner.isSettled();
    }

    private DatabasePlanner planner(
            Database database,
            ProjectReads project,
            ServiceImages.State image,
            DatabaseObservation.@Nullable Agent agent) {
        ObjectKey server = serverOf(database);
        return new DatabasePlanner(
                new DatabaseObservation(
                        database,
                        project,
                        image,
                        cache.applications().getIndexer().getByKey(server.toString()),
                        client.persistentVolumeClaims()
                                .inNamespace(server.namespace())
                                .withName(server.name())
                                .get(),
                        agent,
                        clock.instant()),
                this::newSecret);
    }

    /** A pod is not ready before its first declaration. One that does not run may have lost its address to another. */
    private DatabaseObservation.@Nullable Agent agent(Database database, String token) throws InterruptedException {
        Application application =
                cache.applications().getIndexer().getByKey(serverOf(database).toString());
        Pod pod = ManagedServers.reachablePods(cache, serverOf(database))
                .filter(each -> application != null && each.hasOwnerReferenceFor(application))
                .filter(each -> each.getStatus().getContainerStatuses().stream()
                        .anyMatch(container -> container.getState() != null
                                && container.getState().getRunning() != null))
                .findFirst()
                .orElse(null);
        if (pod == null) {
            return null;
        }
        try {
            Status report = agents.status(target(pod, token));
            return AgentReports.isComplete(report)
                    ? new DatabaseObservation.Agent(pod, report, "")
                    : new DatabaseObservation.Agent(pod, null, "its report is incomplete");
        } catch (IOException e) {
            return new DatabaseObservation.Agent(pod, null, Absent.or(e.getMessage(), "the connection failed"));
        }
    }

    private void carryOut(Database database, DatabaseStep step, String token) throws IOException, InterruptedException {
        switch (step) {
            case DatabaseStep.Write(HasMetadata object)
            when object.getMetadata().getResourceVersion() == null ->
                client.resource(object).create();
            case DatabaseStep.Write(HasMetadata object) ->
                client.resource(object).update();
            case DatabaseStep.Delete(HasMetadata object) -> ExactDeletion.delete(client, object);
            case DatabaseStep.Keep keep -> retention.keep(database, keep.claim(), keep.bucket(), keep.passphrase());
            case DatabaseStep.Erase(Bucket bucket) -> {
                patchSpec(bucket, Map.of("deleteObjects", true));
                ExactDeletion.delete(client, bucket);
            }
            case DatabaseStep.Declare(Pod pod, Declaration declaration) ->
                agents.declare(target(pod, token), declaration);
            case DatabaseStep.Restart(String name, String nonce) ->
                Optional.ofNullable(cache.applications()
                                .getIndexer()
                                .getByKey(new ObjectKey(database.getMetadata().getNamespace(), name).toString()))
                        .ifPresent(application -> patchSpec(application, Map.of("restartNonce", nonce)));
            case DatabaseStep.Finish() -> ExactFinalizers.remove(client, database, Database.FINALIZER);
        }
    }

    private void patchSpec(HasMetadata object, Map<String, Object> fields) {
        client.resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), Json.text(Map.of("spec", fields)));
    }

    private void report(Database database, DatabaseStatus status) {
        DatabaseStatus before = database.state();
        if (status.equals(before)) {
            return;
        }
        written.put(ObjectKey.of(database), ExactStatus.write(client, Database::new, database, status));
        Map<String, String> known = problems(before);
        problems(status).forEach((reason, message) -> {
            if (!known.containsKey(reason)) {
                events.record(database, EventRecorder.WARNING, reason, message);
            }
        });
    }

    /** Returns the messages by reason. */
    private static Map<String, String> problems(DatabaseStatus status) {
        Map<String, String> problems = new TreeMap<>();
        if (status.phase() != DatabaseStatus.Phase.PENDING && status.phase() != DatabaseStatus.Phase.RESTORING) {
            status.conditions()
                    .forEach(condition -> problems.put(condition.reason(), Absent.or(condition.message(), "")));
            problems.put(Absent.or(status.reason(), Reason.READY), Absent.or(status.message(), ""));
            problems.keySet().removeAll(ORDINARY);
        }
        return problems;
    }

    private String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }

    private static AdminClient.Target target(Pod pod, String token) {
        return new AdminClient.Target(InetAddress.ofLiteral(pod.getStatus().getPodIP()), token);
    }

    private static ObjectKey serverOf(Database database) {
        return new ObjectKey(database.getMetadata().getNamespace(), DatabaseNames.server(database.name()));
    }

    @Override
    public void close() {
        parts.close();
    }
}
