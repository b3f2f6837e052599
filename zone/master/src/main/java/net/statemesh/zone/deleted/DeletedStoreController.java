// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.deleted;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.deleted.DeletedStoreStatus;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.machine.Parts;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.cache.ZoneDependents;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;

/**
 * Restores deleted stores on request, and decides when each is erased. The phase Erasing is written with a
 * precondition before anything is erased, so a store is either restored or erased. The controller of buckets erases
 * their objects.
 */
public final class DeletedStoreController implements AutoCloseable {
    private static final Duration POLL = Duration.ofSeconds(1);

    /** The queue's clock stands still while a machine sleeps. */
    private static final Duration MAX_PAUSE = Duration.ofMinutes(10);

    private final Retention retention;
    private final KubernetesClient client;
    private final ZoneCache cache;
    private final WorkQueue<ObjectKey> queue = new WorkQueue<>();
    private final Parts parts = new Parts();

    public DeletedStoreController(Retention retention) {
        this.retention = retention;
        this.client = retention.client();
        this.cache = retention.cache();
        cache.deletedStores().addEventHandler(ChangeHandler.of(changed -> queue.add(ObjectKey.of(changed)), _ -> {}));
        parts.keep(Workers.start("deleted-store", 1, queue, this::reconcile));
    }

    private void reconcile(ObjectKey key) {
        DeletedStore deleted = cache.deletedStores().getIndexer().getByKey(key.toString());
        if (deleted != null && deleted.getStatus() != null) {
            boolean isActive = new ZoneDependents(client, cache, key.namespace()).isProjectActive();
            queue.addAfter(key, isActive ? advance(deleted) : MAX_PAUSE);
        }
    }

    /** Returns the time until the next pass. */
    private Duration advance(DeletedStore deleted) {
        DeletedStoreStatus status = deleted.getStatus();
        if (status.phase() == DeletedStoreStatus.Phase.ERASING) {
            return status.kind() == StoreKind.BUCKET || erase(deleted) ? MAX_PAUSE : POLL;
        }
        Restoration restoration = new Restoration(retention, deleted);
        if (restoration.hasBegun()
                || (deleted.getSpec().restore() && !deleted.getSpec().purge())) {
            try {
                restoration.advance();
            } catch (Restoration.Refused refused) {
                retention.request(retention.explain(deleted, refused.sentence()), "restore", false);
            }
            return POLL;
        }
        Duration left = Duration.between(retention.now(), Instant.parse(status.eraseAt()));
        if (left.isPositive() && !deleted.getSpec().purge()) {
            return Collections.min(List.of(left, MAX_PAUSE));
        }
        if (!restoration.isStillBeingDeleted()) {
            retention.write(deleted, status.with(DeletedStoreStatus.Phase.ERASING, null, status.eraseAt()));
        }
        return POLL;
    }

    /** Has the parts of a file system or a database erased. Returns false while its bucket is still being deleted. */
    private boolean erase(DeletedStore deleted) {
        String project = deleted.getMetadata().getNamespace();
        DeletedStoreStatus.Claim claim = deleted.getStatus().claim();
        // Without a purge, the volume expires by itself, unless the owner has restored it.
        if (claim != null && deleted.getSpec().purge() && !hasLaterOwner(deleted, claim)) {
            retention.setPurge(project, claim.volume(), true);
        }
        DeletedStoreStatus.Part part = deleted.getStatus().bucket();
        if (part != null) {
            Bucket bucket = cache.buckets().getIndexer().getByKey(new ObjectKey(project, part.name()).toString());
            if (bucket != null && DeletedStore.nameOf(bucket).equals(part.deletedStore())) {
                return false;
            }
            retention.find(project, part.deletedStore()).ifPresent(kept -> retention.request(kept, "purge", true));
        }
        retention.forget(deleted);
        return true;
    }

    /** Whether the volume was restored by itself, so that its data is no longer that of this store. */
    private boolean hasLaterOwner(DeletedStore deleted, DeletedStoreStatus.Claim former) {
        String project = deleted.getMetadata().getNamespace();
        Instant deletedAt = Instant.parse(deleted.getStatus().deletedAt());
        for (DeletedStore other :
                ConsistentIndex.read(cache.deletedStores().getIndexer(), Cache.NAMESPACE_INDEX, project)) {
            DeletedStoreStatus status = other.getStatus();
            if (status != null && Instant.parse(status.deletedAt()).isAfter(deletedAt)) {
                DeletedStoreStatus.Claim claim = status.claim();
                if (claim != null && claim.volume().equals(former.volume())) {
                    return true;
                }
            }
        }
        return isClaimedAgain(project, former)
                || retention.renamed(project, former).isPresent();
    }

    private boolean isClaimedAgain(String project, DeletedStoreStatus.Claim former) {
        PersistentVolumeClaim claim = client.persistentVolumeClaims()
                .inNamespace(project)
                .withName(former.name())
                .get();
        return claim != null
                && !claim.isMarkedForDeletion()
                && former.volume().equals(claim.getSpec().getVolumeName());
    }

    @Override
    public void close() {
        parts.close();
    }
}
