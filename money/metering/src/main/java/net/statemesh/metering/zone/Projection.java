// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.ReducedStateItemStore;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import net.statemesh.api.Informers;

/** Watches a kind in all namespaces, and keeps only a small value for each object. */
public final class Projection<T extends HasMetadata, V> implements AutoCloseable {
    private final Map<String, V> values = new ConcurrentHashMap<>();
    private final SharedIndexInformer<T> informer;

    public Projection(KubernetesClient client, Class<T> kind, Function<T, V> reduce) {
        informer = Informers.paged(Informers.listClient(client).resources(kind).inAnyNamespace());
        informer.itemStore(
                new ReducedStateItemStore<>(
                        ReducedStateItemStore.NAME_KEY_STATE, kind, client.getKubernetesSerialization()) {
                    @Override
                    public T put(String key, T object) {
                        Projection.this.values.put(key, reduce.apply(object));
                        return super.put(key, object);
                    }

                    @Override
                    public T remove(String key) {
                        Projection.this.values.remove(key);
                        return super.remove(key);
                    }
                });
        var _ = informer.exceptionHandler((_, _) -> true).start();
    }

    public boolean isSynced() {
        return informer.hasSynced();
    }

    /** A live view, by {@code NAME} or {@code NAMESPACE/NAME}. */
    public Map<String, V> byName() {
        return Collections.unmodifiableMap(values);
    }

    @Override
    public void close() {
        informer.close();
    }
}
