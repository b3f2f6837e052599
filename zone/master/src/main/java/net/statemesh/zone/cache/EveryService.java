// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A cache of all Services. Its watch starts on first use, because most zones have no Ingress that needs it. */
public final class EveryService {
    private final SharedIndexInformer<Service> informer;
    private final AtomicBoolean isWatched = new AtomicBoolean();
    private final CompletableFuture<Void> listed = new CompletableFuture<>();

    EveryService(SharedIndexInformer<Service> informer) {
        this.informer = informer;
    }

    /**
     * Registers listeners.
     *
     * @param changedIn receives the namespace of each added, changed or deleted Service
     * @param known called once, when the first listing has succeeded or failed. {@link #areKnown} says which.
     */
    public void listen(Consumer<String> changedIn, Runnable known) {
        Consumer<Service> changed =
                service -> changedIn.accept(service.getMetadata().getNamespace());
        informer.addEventHandler(ChangeHandler.of(changed, changed));
        var _ = listed.thenRun(known);
    }

    /** Starts the watch if necessary, and returns whether the cache is synced. */
    public boolean areKnown() {
        if (!isWatched.getAndSet(true)) {
            var _ = informer.start().whenComplete((_, _) -> listed.complete(null));
        }
        return informer.hasSynced();
    }

    public @Nullable Service find(String namespace, String name) {
        return informer.getStore().getByKey(Cache.namespaceKeyFunc(namespace, name));
    }

    void stop() {
        informer.stop();
    }
}
