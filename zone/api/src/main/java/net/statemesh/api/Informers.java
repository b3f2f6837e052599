// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.ArrayList;

/**
 * Creates informers for kinds of which a large zone has many objects. They do not resync, and the caller starts them.
 */
public final class Informers {
    /** The page size of a list request. Paging bounds the time and memory of each response. */
    private static final long PAGE_OBJECTS = 500;

    private static final long NO_RESYNC = 0;

    /**
     * Equals the API server's own request timeout. A shorter one would add load to a slow server, because a page that
     * times out restarts the whole list.
     */
    private static final int PAGE_TIMEOUT_MILLIS = 60_000;

    private Informers() {}

    /**
     * Returns a client with a long timeout for list requests, for the informers of a service that runs near its API
     * server. It shares the given client's connections, and needs no closing.
     */
    public static KubernetesClient listClient(KubernetesClient client) {
        RequestConfig requests = new RequestConfigBuilder(
                        client.getConfiguration().getRequestConfig())
                .withRequestTimeout(PAGE_TIMEOUT_MILLIS)
                .build();
        return client.newClient(requests).adapt(KubernetesClient.class);
    }

    /** Creates an informer that caches whole objects. */
    public static <T extends HasMetadata> SharedIndexInformer<T> paged(Informable<T> objects) {
        return objects.withLimit(PAGE_OBJECTS).runnableInformer(NO_RESYNC);
    }

    /** Creates an informer that drops {@code managedFields}, which take about half of an object's memory. */
    public static <T extends HasMetadata> SharedIndexInformer<T> lean(Informable<T> objects) {
        return paged(objects).itemStore(new BasicItemStore<T>(Cache::metaNamespaceKeyFunc) {
            @Override
            public T put(String key, T object) {
                object.getMetadata().setManagedFields(new ArrayList<>());
                return super.put(key, object);
            }
        });
    }
}
