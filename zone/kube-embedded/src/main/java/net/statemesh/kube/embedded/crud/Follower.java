// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import net.statemesh.daemon.Daemon;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.Change;
import net.statemesh.kube.embedded.store.ChangeListener;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.machine.Parts;
import net.statemesh.zone.queue.WorkQueue;

/**
 * A controller's work queue. It maps store changes to keys and reconciles them on its own thread. Changes to a key that
 * is already queued are coalesced.
 */
public final class Follower<T> implements AutoCloseable {

    private final ObjectStore store;
    private final WorkQueue<T> dirty = new WorkQueue<>();
    private final Parts parts = new Parts();

    /**
     * Starts the thread. If {@code examine} throws an {@link ApiException} other than 404, the key is retried after a
     * pause.
     */
    public Follower(String name, ObjectStore store, Consumer<T> examine) {
        this.store = store;
        parts.keep(Daemon.start(name, Set.of(ApiException.class), () -> {
            T next = dirty.next();
            try {
                examine.accept(next);
            } catch (ApiException e) {
                // A 404 needs no retry, because the deletion itself queues the key again.
                if (e.code() != 404) {
                    dirty.add(next);
                    throw e;
                }
            }
            return Duration.ZERO;
        }));
    }

    /**
     * Subscribes to later changes of a resource. The caller queues existing objects with {@link #lookAt}.
     *
     * @param resource empty for all resources
     * @param affected maps a change to a key; it runs under the store's lock and must not block
     */
    public void follow(String resource, Function<Change, Optional<T>> affected) {
        ChangeListener listener = change -> affected.apply(change).ifPresent(dirty::add);
        store.listAndSubscribe(resource, "", present -> true, listener);
        parts.keep(() -> store.unsubscribe(resource, "", listener));
    }

    /** Queues a key, from any thread. */
    public void lookAt(T thing) {
        dirty.add(thing);
    }

    @Override
    public void close() {
        parts.close();
    }
}
