// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;
import net.statemesh.kube.embedded.store.Write;
import net.statemesh.kube.embedded.store.WriteResult;

/**
 * Writes objects to the store, without validating them, and blocks until they are durable. A written tree belongs to
 * the store and must not be modified afterwards. It is thread-safe, but calling it from a store listener deadlocks.
 */
public final class ObjectWriter {
    /** The retry limit for a write that keeps losing to concurrent writes. */
    static final int MAX_ATTEMPTS = 100;

    private final ObjectStore store;

    public ObjectWriter(ObjectStore store) {
        this.store = store;
    }

    public ObjectStore store() {
        return store;
    }

    public StoredObject create(ResourceType type, ObjectKey key, ObjectNode tree) {
        return switch (submit(Write.create(key, tree))) {
            case WriteResult.Done done -> done.object();
            case WriteResult.Stale stale -> throw ApiException.alreadyExists(type.group(), type.plural(), key.name());
            case WriteResult.Full full -> throw full(full);
            case WriteResult.Refused refused -> throw refused(refused);
        };
    }

    /**
     * Replaces an object with the result of {@code change}, which is called again after a concurrent write. It throws
     * to abort, and returns an equal tree to write nothing.
     */
    public StoredObject update(ResourceType type, ObjectKey key, Function<StoredObject, ObjectNode> change) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            StoredObject seen = type.existing(store, key);
            Optional<StoredObject> written = replace(seen, change.apply(seen));
            if (written.isPresent()) {
                return written.get();
            }
        }
        throw ApiException.modified(type.group(), type.plural(), key.name());
    }

    /** Replaces an object, or returns empty if it has changed since {@code seen}. */
    public Optional<StoredObject> replace(StoredObject seen, ObjectNode next) {
        if (next.equals(seen.tree())) {
            return Optional.of(seen);
        }
        return switch (submit(new Write(seen.key(), seen.revision(), next, done(next)))) {
            case WriteResult.Done done -> Optional.of(done.object());
            case WriteResult.Stale stale -> Optional.empty();
            case WriteResult.Full full -> throw full(full);
            case WriteResult.Refused refused -> throw refused(refused);
        };
    }

    /** Removes an object, or returns false if it has changed since {@code seen}. */
    public boolean remove(StoredObject seen) {
        return switch (submit(Write.remove(seen))) {
            case WriteResult.Done done -> true;
            case WriteResult.Stale stale -> false;
            case WriteResult.Full full -> throw full(full);
            case WriteResult.Refused refused -> throw refused(refused);
        };
    }

    /** An object marked for deletion is removed with its last finalizer, unless it still has a grace period. */
    static boolean done(ObjectNode next) {
        return Meta.deleting(next)
                && Meta.finalizers(next).isEmpty()
                && next.at("/metadata/deletionGracePeriodSeconds").asLong(0) == 0
                && !(next.path("kind").asText().equals("Namespace")
                        && !next.at("/spec/finalizers").isEmpty());
    }

    private WriteResult submit(Write write) {
        try {
            return store.submit(write).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.of(503, "ServiceUnavailable", "the server is shutting down");
        } catch (ExecutionException e) {
            throw ApiException.internal("write failed: " + e.getCause());
        }
    }

    private static ApiException full(WriteResult.Full full) {
        return ApiException.of(507, "InsufficientStorage", "the write was not stored: " + full.why());
    }

    private static ApiException refused(WriteResult.Refused refused) {
        return ApiException.of(
                507,
                "InsufficientStorage",
                "the write was not stored: " + refused.why()
                        + "; nothing was changed, reads still work; free disk space and try again");
    }
}
