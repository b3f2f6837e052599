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
import net.statemesh.kube.embedded.store.DirtySet;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.machine.Parts;

/** Looks at what has changed in the store, on a thread of its own: at each thing once, however often it changes meanwhile. */
public final class Follower<T> implements AutoCloseable {

    private final ObjectStore store;
    private final DirtySet<T> dirty = new DirtySet<>();
    private final Parts parts = new Parts();

    /** @param examine is called again, after a pause, with what it has failed on */
    public Follower(String name, ObjectStore store, Consumer<T> examine) {
        this.store = store;
        parts.keep(Daemon.start(name, Set.of(ApiException.class), () -> {
            T next = dirty.take();
            try {
                examine.accept(next);
            } catch (ApiException e) {
                // who has deleted it has made a change that brings it back here
                if (e.code() != 404) {
                    dirty.add(next);
                    throw e;
                }
            }
            return Duration.ZERO;
        }));
    }

    /**
     * Says what it follows.
     *
     * @param resource empty for all
     * @param affected what a change is about; called while the store waits
     */
    public void follow(String resource, Function<Change, Optional<T>> affected) {
        ChangeListener listener = change -> affected.apply(change).ifPresent(dirty::add);
        store.listAndSubscribe(resource, "", present -> true, listener);
        parts.keep(() -> store.unsubscribe(resource, "", listener));
    }

    public void lookAt(T thing) {
        dirty.add(thing);
    }

    @Override
    public void close() {
        parts.close();
    }
}
