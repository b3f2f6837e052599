// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.database;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.databases.declaration.Declaration;
import org.jspecify.annotations.Nullable;

/** One write. A step is carried out only if those before it have succeeded. */
public sealed interface DatabaseStep {
    /** Creates the object, or replaces it if it has a resource version. */
    record Write(HasMetadata object) implements DatabaseStep {}

    record Delete(HasMetadata object) implements DatabaseStep {}

    /** Records the database as a deleted store, with the parts that the following steps delete. */
    record Keep(
            @Nullable PersistentVolumeClaim claim,
            @Nullable Bucket bucket,
            @Nullable Secret passphrase) implements DatabaseStep {
        @Override
        public String toString() {
            return "Keep";
        }
    }

    /** Deletes a Bucket with its objects. */
    record Erase(Bucket bucket) implements DatabaseStep {}

    record Declare(Pod pod, Declaration declaration) implements DatabaseStep {}

    /** Replaces the replicas of an application that uses the database. */
    record Restart(String application, String nonce) implements DatabaseStep {}

    /** Removes the finalizer. */
    record Finish() implements DatabaseStep {}
}
