// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.zone.image.ServiceImages;
import net.statemesh.zone.managed.AdminClient;
import net.statemesh.zone.managed.ManagedServers;
import net.statemesh.zone.plan.bucket.BucketAddress;
import net.statemesh.zone.plan.bucket.BucketStatuses;
import net.statemesh.zone.plan.bucket.Credentials;
import net.statemesh.zone.plan.bucket.IssuedKey;
import net.statemesh.zone.plan.bucket.Obstacle;
import net.statemesh.zone.plan.bucket.ServerBlueprint;
import net.statemesh.zone.plan.bucket.ServerDeclaration;
import net.statemesh.zone.plan.bucket.ServerReport;
import net.statemesh.zone.plan.bucket.Treatment;
import net.statemesh.zone.plan.bucket.VolumeGrowth;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles one project's object server, its volume and its keys with the project's buckets. It never replaces the
 * lost volume of a provisioned bucket. {@code writer.release} removes the finalizer, and {@code block} reports a
 * problem. Not thread-safe.
 */
final class ZoneBuckets {
    /** Shorter than the time for which the server lets a write wait for space. */
    static final Duration POLL = Duration.ofSeconds(4);

    private static final Duration SOON = Duration.ofMillis(500);

    private static final Obstacle VOLUME_MISSING = new Obstacle(
            Reason.BUCKET_DATA_MISSING,
            "The volume that holds the project's buckets was deleted. Restore it with: statemesh volumes restore "
                    + ObjectServerNames.NAME);

    private static final Obstacle NAME_TAKEN = new Obstacle(
            Reason.INVALID,
            "The project has its own application named " + ObjectServerNames.NAME + ". Delete it to use buckets.");

    private final String project;
    private final BucketWriter writer;
    private final ServerWorkload workload;
    private final AdminClient<ServerReport> servers;
    private final Supplier<ServiceImages.State> image;

    private @Nullable ServerDeclaration declared;
    private @Nullable Settled settled;
    private boolean hasToken;

    /** The server and its report when nothing was left to do. */
    private record Settled(AdminClient.Target server, ServerReport report) {}

    ZoneBuckets(
            BucketWriter writer,
            ServerWorkload workload,
            AdminClient<ServerReport> servers,
            Supplier<ServiceImages.State> image) {
        this.project = workload.project();
        this.writer = writer;
        this.workload = workload;
        this.servers = servers;
        this.image = image;
    }

    /** Whether the server still reports what it did after the last pass. This costs no request to the API server. */
    boolean isUnchanged() throws InterruptedException {
        Settled last = settled;
        try {
            return last != null && servers.status(last.server()).equals(last.report());
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns the time until the next pass. */
    Duration reconcile(List<Bucket> buckets, List<DeletedBucket> allDeleted, ZoneSettings zone)
            throws InterruptedException {
        settled = null;
        ServerVolume volume = new ServerVolume(writer.client(), project);
        List<DeletedBucket> deleted = onThisVolume(allDeleted);
        if (buckets.isEmpty() && deleted.stream().noneMatch(DeletedBucket::isErasing)) {
            return SOON;
        }
        if (buckets.isEmpty() && isPausedWithNothingToKeep(deleted)) {
            volume.markEmpty(true);
            deleted.forEach(bucket -> writer.retention().forget(bucket.store()));
            return SOON;
        }
        if (!workload.application().map(ServerBlueprint::isServer).orElse(true)) {
            return withoutServer(buckets, NAME_TAKEN);
        }
        ServerWorkload.Credentials credentials = workload.credentials();
        hasToken = true;
        String host = ObjectServerNames.host(project, zone);
        Optional<Obstacle> obstacle = provision(buckets, volume, host, credentials.restartNonce());
        Optional<InetAddress> address = workload.readyAddress();
        Optional<String> internalEndpoint = workload.internalEndpoint();
        if (address.isEmpty() || internalEndpoint.isEmpty()) {
            return withoutServer(buckets, obstacle.orElseGet(this::serverObstacle));
        }
        Function<Bucket, BucketAddress> addresses = bucket ->
                new BucketAddress(bucket.name(), zone.httpsUrl(host), internalEndpoint.get(), ServerDeclaration.REGION);
        AdminClient.Target server = new AdminClient.Target(address.get(), credentials.token());
        try {
            return new Pass(buckets, deleted, volume, server, host, addresses, obstacle).run();
        } catch (IOException e) {
            Obstacle silent = Obstacle.server("The object server does not respond as expected: " + e.getMessage());
            return withoutServer(buckets, obstacle.orElse(silent));
        }
    }

    /** A volume that was deleted or replaced has taken its deleted buckets with it, so nothing is left to erase of those. */
    private List<DeletedBucket> onThisVolume(List<DeletedBucket> deleted) {
        PersistentVolumeClaim claim = deleted.isEmpty() ? null : claim();
        List<DeletedBucket> present = new ArrayList<>();
        for (DeletedBucket bucket : deleted) {
            if (claim != null && bucket.isOn(claim)) {
                present.add(bucket);
            } else if (bucket.isErasing()) {
                writer.retention().forget(bucket.store());
            }
        }
        return present;
    }

    /** A paused project cannot run a server, but must be able to stop paying for the volume. */
    private boolean isPausedWithNothingToKeep(List<DeletedBucket> deleted) {
        return serverObstacle().isPause()
                && deleted.stream()
                        .allMatch(each ->
                                each.isErasing() && !each.bucket().getSpec().objectLock());
    }

    /** Removes the server of a project that has no buckets. A volume that may hold data, also of deleted ones, stays. */
    void remove(Runnable grantPermissions) {
        settled = null;
        declared = null;
        ServerVolume volume = new ServerVolume(writer.client(), project);
        if (workload.application().map(ServerBlueprint::isServer).orElse(hasToken || volume.isMarkedEmpty())) {
            grantPermissions.run();
            volume.deleteIfMarkedEmpty();
            workload.delete();
            hasToken = false;
        }
    }

    private Optional<Obstacle> provision(List<Bucket> buckets, ServerVolume volume, String host, String restartNonce) {
        if (!volume.isUsable()
                && buckets.stream().anyMatch(bucket -> bucket.state().wasProvisioned())) {
            // A new volume would make the buckets look empty, and take the name that a restore needs.
            return Optional.of(VOLUME_MISSING);
        }
        boolean isOldServerLeft = workload.application()
                .map(application -> application.isMarkedForDeletion())
                .orElseGet(workload::hasPods);
        if (isOldServerLeft || (volume.exists() && !volume.isUsable())) {
            return Optional.of(Obstacle.server("The project's previous object server is being removed."));
        }
        try {
            if (!volume.exists()) {
                volume.create();
            }
            ServiceImages.State state = image.get();
            if (state instanceof ServiceImages.Preparing
                    && workload.readyAddress().isPresent()) {
                // After an upgrade, the new spec and the new image would each restart the server.
                return Optional.empty();
            }
            Optional<String> name = state instanceof ServiceImages.Ready(String ready)
                    ? Optional.of(ready)
                    : workload.application()
                            .map(current ->
                                    current.getSpec().containers().getFirst().image());
            if (name.isEmpty()) {
                return Optional.of(
                        state instanceof ServiceImages.Failed(String message)
                                ? new Obstacle(Reason.IMAGE_PULL_FAILED, message)
                                : Obstacle.server("The zone is preparing the image of the object server."));
            }
            workload.apply(name.get(), host, buckets, restartNonce);
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(ManagedServers.obstacleIn(e, "The object server cannot be created"));
        }
    }

    private Obstacle serverObstacle() {
        return workload.application()
                .map(ServerBlueprint::obstacleOf)
                .orElseGet(() -> Obstacle.server("The object server is starting."));
    }

    /** Says why a running server has no route to a bucket. */
    private Obstacle routeObstacle() {
        Obstacle cause = serverObstacle();
        return cause.reason().equals(Reason.OBJECT_SERVER_UNAVAILABLE)
                ? Obstacle.server("The zone is publishing the address of the bucket.")
                : cause;
    }

    private Duration withoutServer(List<Bucket> buckets, Obstacle obstacle) {
        for (Bucket bucket : buckets) {
            boolean hasNoData = !bucket.state().wasProvisioned()
                    || (obstacle.equals(VOLUME_MISSING) && bucket.getSpec().deleteObjects());
            if (bucket.isMarkedForDeletion() && hasNoData) {
                writer.release(bucket);
            } else if (bucket.isMarkedForDeletion() && bucket.getSpec().deleteObjects() && obstacle.isPause()) {
                // No server runs that could accept the bucket's keys.
                writer.keep(bucket, claim());
            } else {
                writer.block(bucket, obstacle);
            }
        }
        return POLL;
    }

    private @Nullable PersistentVolumeClaim claim() {
        return writer.client()
                .persistentVolumeClaims()
                .inNamespace(project)
                .withName(ObjectServerNames.NAME)
                .get();
    }

    /** One exchange with a running server. */
    private final class Pass {
        private final List<Bucket> buckets;
        private final List<DeletedBucket> deleted;
        private final ServerVolume volume;
        private final AdminClient.Target server;
        private final String host;
        private final Function<Bucket, BucketAddress> addresses;
        private final Optional<Obstacle> obstacle;

        Pass(
                List<Bucket> buckets,
                List<DeletedBucket> deleted,
                ServerVolume volume,
                AdminClient.Target server,
                String host,
                Function<Bucket, BucketAddress> addresses,
                Optional<Obstacle> obstacle) {
            this.buckets = new ArrayList<>(buckets);
            this.deleted = deleted;
            this.volume = volume;
            this.server = server;
            this.host = host;
            this.addresses = addresses;
            this.obstacle = obstacle;
        }

        Duration run() throws IOException, InterruptedException {
            ServerReport before = servers.status(server);
            Set<String> deletedIds =
                    deleted.stream().map(each -> each.bucket().dataId()).collect(Collectors.toSet());
            buckets.replaceAll(
                    bucket -> bucket.state().wasProvisioned() || bucket.state().dataId() != null
                            ? bucket
                            : writer.assignDataId(bucket, before.dataIdFor(bucket, deletedIds)));
            List<IssuedKey> keys = issueKeys(before);
            buckets.replaceAll(bucket ->
                    Treatment.of(bucket, before) == Treatment.CLOSE ? writer.confirmDeletion(bucket) : bucket);
            List<DeletedBucket> erasing = toErase();
            ServerDeclaration wanted = ServerDeclaration.of(
                    host,
                    buckets,
                    keys,
                    erasing.stream().map(DeletedBucket::bucket).toList(),
                    before);
            volume.markEmpty(wanted.buckets().isEmpty() && before.buckets().isEmpty());
            ServerReport after = before;
            // The server checks object locks when it gets a declaration.
            if (!wanted.equals(declared) || !wanted.deleted().isEmpty()) {
                declared = null;
                after = servers.declare(server, wanted.next());
                declared = wanted.next();
            }
            Optional<Obstacle> full = volume.grow(
                    after,
                    VolumeGrowth.limitBytes(
                            Stream.concat(buckets.stream(), deleted.stream().map(DeletedBucket::bucket))
                                    .map(Bucket::getSpec)
                                    .toList()));
            boolean isSettled = erasing.isEmpty();
            for (DeletedBucket each : erasing) {
                if (before.of(each.bucket()).isEmpty()) {
                    writer.retention().forget(each.store());
                } else if (after.of(each.bucket())
                        .filter(ServerReport.StoredBucket::isLocked)
                        .isPresent()) {
                    writer.retention().postponeForLock(each.store());
                }
            }
            for (Bucket bucket : buckets) {
                isSettled &= conclude(bucket, Treatment.of(bucket, before), after, keys, obstacle.or(() -> full));
            }
            if (isSettled && obstacle.isEmpty() && full.isEmpty()) {
                settled = new Settled(server, after);
            }
            return isSettled ? POLL : SOON;
        }

        /** Data that a Bucket has is never erased. */
        private List<DeletedBucket> toErase() {
            Set<String> inUse = buckets.stream().map(Bucket::dataId).collect(Collectors.toSet());
            List<DeletedBucket> erasing = new ArrayList<>();
            for (DeletedBucket each : deleted) {
                if (each.isErasing() && inUse.contains(each.bucket().dataId())) {
                    writer.retention().forget(each.store());
                } else if (each.isErasing()) {
                    erasing.add(each);
                }
            }
            return erasing;
        }

        private List<IssuedKey> issueKeys(ServerReport report) {
            KeySecrets secrets = new KeySecrets(writer.client(), project);
            Set<String> ids = new HashSet<>();
            List<IssuedKey> keys = new ArrayList<>();
            for (Bucket bucket : buckets) {
                if (Treatment.of(bucket, report) == Treatment.SERVE) {
                    secrets.deleteRevoked(bucket);
                    for (BucketKey key : bucket.getSpec().keys()) {
                        Stream<Credentials> rotated = bucket.state().keys().stream()
                                .filter(issued -> issued.name().equals(key.name()))
                                .map(issued -> RandomKeys.rotated(issued.accessKeyId()));
                        Credentials credentials = Stream.concat(secrets.current(bucket, key).stream(), rotated)
                                .filter(known -> RandomKeys.isWellFormed(known) && ids.add(known.accessKeyId()))
                                .findFirst()
                                .orElseGet(RandomKeys::credentials);
                        keys.add(writer.issue(secrets, bucket, key, credentials, addresses.apply(bucket)));
                    }
                }
            }
            return keys;
        }

        /** Returns false if the bucket needs another pass soon. */
        private boolean conclude(
                Bucket bucket,
                Treatment treatment,
                ServerReport report,
                List<IssuedKey> keys,
                Optional<Obstacle> notice) {
            ServerReport.StoredBucket stored = report.of(bucket).orElse(null);
            if (treatment == Treatment.RELEASE) {
                writer.release(bucket);
                return true;
            }
            if (treatment == Treatment.KEEP) {
                writer.keep(bucket, claim());
                return true;
            }
            if (treatment == Treatment.CLOSE) {
                return false;
            }
            boolean isRouted = workload.application()
                    .filter(application -> ServerBlueprint.routes(application, host, bucket))
                    .isPresent();
            if (stored == null || !isRouted) {
                writer.block(bucket, obstacle.orElseGet(ZoneBuckets.this::routeObstacle));
                return true;
            }
            writer.report(
                    bucket,
                    BucketStatuses.serving(
                            bucket,
                            addresses.apply(bucket),
                            keys,
                            new BucketStatuses.Content(
                                    stored.bytes(), stored.objects(), stored.isEmpty(), stored.allowsAnonymous()),
                            bucket.isMarkedForDeletion()
                                    ? Obstacle.notEmpty(bucket)
                                    : notice.orElse(stored.deniesMissingKey() ? Obstacle.POLICY_KEY_MISSING : null)));
            return true;
        }
    }
}
