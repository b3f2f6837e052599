// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.impl.cache.CacheImpl;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationStatus;

/** A cache that is never started, with many applications that have nothing to do with each other. */
public final class FilledCache implements AutoCloseable {
    private final KubernetesClient client = new KubernetesClientBuilder()
            .withConfig(new ConfigBuilder(Config.empty())
                    .withMasterUrl("http://127.0.0.1:1")
                    .build())
            .build();
    private final ZoneCache cache = new ZoneCache(client);

    public FilledCache() {
        for (int i = 0; i < 1000; i++) {
            put(cache.applications(), application("project-" + i / 10, "app-" + i, 1));
        }
    }

    public ZoneCache cache() {
        return cache;
    }

    public static <T extends HasMetadata> void put(SharedIndexInformer<T> informer, T object) {
        ((CacheImpl<T>) informer.getIndexer()).put(object);
    }

    /** Its id is its name without hyphens. */
    public static Application application(String project, String name, long version) {
        Application application = new Application();
        application.setMetadata(metadata(project, name, version));
        application.setStatus(ApplicationStatus.pending(name.replace("-", "")));
        return application;
    }

    public static ObjectMeta metadata(String project, String name, long version) {
        return new ObjectMetaBuilder()
                .withNamespace(project)
                .withName(name)
                .withUid(project + name)
                .withResourceVersion(Long.toString(version))
                .build();
    }

    @Override
    public void close() {
        cache.close();
        client.close();
    }
}
