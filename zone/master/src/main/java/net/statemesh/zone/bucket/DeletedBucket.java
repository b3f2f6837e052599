// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.deleted.DeletedStoreStatus;
import net.statemesh.zone.deleted.SavedResource;

/** A bucket whose objects a DeletedStore keeps. {@code bucket} is the Bucket as it was when it was deleted. */
record DeletedBucket(DeletedStore store, Bucket bucket) {
    static DeletedBucket of(DeletedStore store) {
        return new DeletedBucket(store, SavedResource.read(store, Bucket.class));
    }

    boolean isErasing() {
        return store.getStatus().phase() == DeletedStoreStatus.Phase.ERASING;
    }

    boolean isOn(PersistentVolumeClaim claim) {
        DeletedStoreStatus.Claim former = store.getStatus().claim();
        return former == null || former.volume().equals(claim.getSpec().getVolumeName());
    }

    boolean isOn(BucketStatus.Backend backend) {
        return bucket.state().backend() == backend;
    }
}
