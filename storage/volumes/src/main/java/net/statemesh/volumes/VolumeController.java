// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.block.catalog.CopyPlacement;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.DnsNames;
import net.statemesh.machine.Parts;
import net.statemesh.storage.catalog.CatalogClient;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Transport;
import net.statemesh.volumes.backup.Backups;
import net.statemesh.volumes.backup.Bucket;
import net.statemesh.volumes.source.FillServer;
import net.statemesh.volumes.source.Storage;
import net.statemesh.zone.queue.WorkQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The control loop for volumes. Every 300 ms it surveys the catalog and compares it with the informer caches. It
 * creates a Volume for each new claim, starts a {@link Reconciliation} for each Volume, and updates snapshot quotas and
 * node conditions. {@link Orphans} handles the volumes of deleted projects. {@link FileSystemClaims} handles the
 * claims for file systems.
 *
 * <p>One thread runs the loop. Each reconciliation has its own virtual thread, so a slow bucket delays no other volume.
 * At most one runs per volume, and a failure other than a conflict is retried after five seconds. The caller ensures
 * that only one controller runs in a zone.
 */
public final class VolumeController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeController.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);
    private static final String ZONE = "zone";

    /** A shorter catalog outage, such as an election, is not reported. */
    private static final Duration CATALOG_GRACE_PERIOD = Duration.ofSeconds(45);

    private final Parts parts = new Parts();
    private final WorkQueue<String> surveys = new WorkQueue<>();
    private final Reconciliation.Dependencies means;
    private final LostVolumes lost;
    private final Map<String, Thread> running = new ConcurrentHashMap<>();
    private final Orphans orphans;

    private long surveyedAtNanos = System.nanoTime();

    public VolumeController(VolumesConfig config, KubernetesClient client, Bucket.Opener buckets, Clock clock)
            throws IOException {

        this(
                config.address(),
                config.credentials(),
                new Membership.Fixed(Directory.ofFounders(config.voters(), config.address()), config.nodes()),
                client,
                buckets,
                clock);
    }

    public VolumeController(
            String address,
            Credentials credentials,
            Membership membership,
            KubernetesClient client,
            Bucket.Opener buckets,
            Clock clock)
            throws IOException {
        Transport transport = parts.keep(
                new Transport(credentials, (peer, at) -> membership.directory().admits(peer, at)));
        CatalogClient catalog =
                new CatalogClient(transport, membership.directory().all());
        Storage storage = new Storage(
                transport,
                catalog,
                new FillServer(id -> catalog.await(new Question.LookUp(id)).find(id)));
        try {
            transport.listen(address, storage.fills());
        } catch (Exception e) { // Netty throws a BindException without declaring it
            parts.close();
            throw e;
        }
        ZoneObjects objects = parts.keep(new ZoneObjects(client));
        parts.keep(new FileSystemClaims(objects));
        means = new Reconciliation.Dependencies(
                objects,
                storage,
                new Sources(objects, storage, buckets),
                parts.keep(new Backups(storage, clock)),
                clock,
                membership);
        orphans = new Orphans(means);
        lost = new LostVolumes(objects, storage, means.sources(), clock);
        parts.keep(() -> running.values().forEach(Thread::interrupt));
        objects.onChange(() -> surveys.add(ZONE));
        parts.keep(Daemon.start(
                "volumes", Set.of(IOException.class, KubernetesClientException.class), this::awaitAndReconcile));
    }

    /**
     * The catalog reports no changes, and failover needs current surveys, so the controller polls while there are
     * volumes. Without any, it waits longer, unless an object changes.
     */
    private Duration awaitAndReconcile() throws IOException, InterruptedException {
        boolean isIdle = means.objects().isSynced() && means.objects().volumes().isEmpty();
        surveys.addAfter(ZONE, isIdle ? IDLE_INTERVAL : Duration.ZERO);
        surveys.next();
        return reconcileAll();
    }

    private Duration reconcileAll() throws IOException, InterruptedException {
        ZoneObjects objects = means.objects();

        if (!objects.isSynced()) {
            return POLL_INTERVAL;
        }
        running.values().removeIf(thread -> !thread.isAlive());
        View zone = survey().orElse(null);
        if (zone == null) {
            return POLL_INTERVAL;
        }
        lost.recover(zone);
        List<Volume> volumes = objects.volumes();
        Map<String, PersistentVolumeClaim> claims = ClaimedVolumes.of(objects.claims(), volumes);
        claims.forEach((key, claim) -> {
            String id = key.substring(key.indexOf('/') + 1);
            if (objects.volume(claim.getMetadata().getNamespace(), id).isEmpty()) {
                begin(key, () -> createVolume(claim, id, zone));
            }
        });
        CopyPlacement placement = new CopyPlacement(
                zone.hosts().stream()
                        .filter(host -> !Voter.isOnControlMachine(host.name()))
                        .toList(),
                zone.volumes(),
                new Surveys(objects, means.membership()).lowestTiers());
        for (Volume volume : volumes) {
            String id = volume.getMetadata().getName();
            Optional<Volume> restored = zone.find(id).flatMap(state -> RestoredVolume.updated(volume, state));
            if (restored.isPresent()) {
                begin(id, () -> {
                    objects.client.resource(restored.get()).update();
                    return Outcome.DONE;
                });
                continue;
            }
            begin(
                    volume.getMetadata().getName(),
                    () -> new Reconciliation(means, volume, claims.get(Cache.metaNamespaceKeyFunc(volume)))
                            .run(zone, placement));
        }
        for (String project : objects.projectsWithQuotas()) {
            SnapshotQuota quota = new SnapshotQuota(objects, project);
            if (quota.isOutdated()) {
                begin("quota of " + project, () -> {
                    quota.update();
                    return Outcome.DONE;
                });
            }
        }
        orphans.clear(
                zone,
                volumes.stream().map(volume -> volume.getMetadata().getName()).collect(Collectors.toSet()));
        new NodeMarks(objects, means.clock()).write(zone);
        return POLL_INTERVAL;
    }

    private Optional<View> survey() throws InterruptedException {
        means.storage().catalog().follow(means.membership().directory());

        try {
            View zone = means.storage().catalog().await(new Surveys(means.objects(), means.membership()).next());

            surveyedAtNanos = System.nanoTime();
            means.membership().surveyed(zone);
            return Optional.of(zone);
        } catch (IOException e) {
            if (System.nanoTime() - surveyedAtNanos > CATALOG_GRACE_PERIOD.toNanos()) {
                means.objects()
                        .volumes()
                        .forEach(volume -> new Reconciliation(means, volume, null)
                                .withoutCatalog(e.getMessage() + ". Bring those nodes back"));
            }
            return Optional.empty();
        }
    }

    /** Creates the Volume for a claim, or recreates it if only the object was deleted. */
    private Outcome createVolume(PersistentVolumeClaim claim, String id, View zone) {
        ObjectMeta meta = claim.getMetadata();
        Optional<PersistentVolume> bound = means.objects()
                .persistent(id)
                .filter(found -> found.getSpec().getClaimRef() != null
                        && meta.getUid().equals(found.getSpec().getClaimRef().getUid()));
        if (bound.isEmpty() && !id.equals(ClaimedVolumes.newId(claim))) {
            new Binding(means.objects())
                    .explain(
                            claim,
                            "spec.volumeName is '" + id + "': the accepted value is a deleted volume of this project");
            return Outcome.FAILED;
        }
        Volume volume = new Volume();
        volume.setMetadata(ClaimedVolumes.labelledFor(
                claim,
                new ObjectMetaBuilder()
                        .withNamespace(meta.getNamespace())
                        .withName(id)
                        .build()));
        List<String> snapshots = zone.find(id).stream()
                .flatMap(state -> state.snapshots().all().stream())
                .map(VolumeState.Snapshot::name)
                .filter(DnsNames::isLabel)
                .toList();
        volume.setSpec(
                new VolumeSpec(snapshots, bound.flatMap(Binding::backupOf).orElse(null), false));
        means.objects().client.resource(volume).create();
        return Outcome.DONE;
    }

    /** Does nothing while the previous task with this name is running or backing off. */
    private void begin(String name, Callable<Outcome> work) {
        running.computeIfAbsent(
                name,
                _ -> Thread.startVirtualThread(() -> {
                    try {
                        Thread.sleep(attempt(name, work).pause());
                    } catch (InterruptedException e) {
                        LOG.trace("event=closed volume={}", name, e);
                    }
                }));
    }

    private static Outcome attempt(String name, Callable<Outcome> work) {
        try {
            return work.call();
        } catch (Exception e) {
            boolean wasOutdated = e instanceof KubernetesClientException refusal
                    && refusal.getCode() == HttpURLConnection.HTTP_CONFLICT;
            LOG.atLevel(wasOutdated ? Level.DEBUG : Level.WARN)
                    .log("event=not-reconciled volume={} cause=\"{}\"", name, e.toString());
            return wasOutdated ? Outcome.DONE : Outcome.FAILED;
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
