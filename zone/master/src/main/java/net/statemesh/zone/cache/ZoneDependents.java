// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.dependents.Dependents;

/** Gives {@link Dependents} the master's view of a project. */
public record ZoneDependents(KubernetesClient client, ZoneCache cache, String project) {
    /** How often a deletion or a key change that waits for dependents looks again. Some of them are not watched. */
    public static final Duration POLL = Duration.ofSeconds(4);

    /** False if the project or its namespace is missing or being deleted. Then nothing may wait for dependents. */
    public boolean isProjectActive() {
        return Stream.of(
                        cache.projects().getIndexer().getByKey(project),
                        cache.namespaces().getIndexer().getByKey(project))
                .allMatch(object -> object != null && !object.isMarkedForDeletion());
    }

    public Dependents read() {
        return new Dependents(kind -> switch (kind) {
            case APPLICATION -> cached(cache.applications());
            case POD -> cached(cache.pods());
            case FILE_SYSTEM -> cached(cache.fileSystems());
            case BUCKET -> cached(cache.buckets());
            case DATABASE -> cached(cache.databases());
            case VIRTUAL_MACHINE -> cached(cache.machines());
            case SECRET, VOLUME -> listed(kind);
            // On an existing cluster, the master may not list these, and the owners of projects cannot create them.
            case DEPLOYMENT, STATEFUL_SET, DAEMON_SET, CRON_JOB, JOB, PERSISTENT_VOLUME_CLAIM ->
                cache.runsWorkloads() ? listed(kind) : List.of();
        });
    }

    private List<JsonNode> cached(SharedIndexInformer<? extends HasMetadata> informer) {
        return ConsistentIndex.read(informer.getIndexer(), Cache.NAMESPACE_INDEX, project).stream()
                .map(object -> client.getKubernetesSerialization().convertValue(object, JsonNode.class))
                .toList();
    }

    private List<JsonNode> listed(Dependent.Kind kind) {
        return Stream.ofNullable(client.raw(kind.path(project)))
                .map(list -> client.getKubernetesSerialization().unmarshal(list, JsonNode.class))
                .flatMap(list -> list.path("items").valueStream())
                .toList();
    }
}
