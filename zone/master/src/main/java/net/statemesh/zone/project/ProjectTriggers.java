// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.project;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.application.Application;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.queue.WorkQueue;
import org.jspecify.annotations.Nullable;

/** Queues the projects that a change affects. */
public final class ProjectTriggers {
    /** Batches frequent changes that affect only the usage. */
    static final Duration USAGE_DELAY = Duration.ofSeconds(1);

    private ProjectTriggers() {}

    /** Registers the event handlers, which also queues all existing projects. */
    public static void register(ZoneCache cache, WorkQueue<String> queue) {
        Consumer<String> soon = name -> queue.addAfter(name, USAGE_DELAY);
        onAny(cache.projects(), project -> queue.add(project.getMetadata().getName()));
        onAny(cache.namespaces(), namespace -> queue.add(namespace.getMetadata().getName()));
        onAny(cache.quotas(), quota -> queue.add(quota.getMetadata().getNamespace()));
        onAny(cache.policies(), policy -> queue.add(policy.getMetadata().getNamespace()));
        onAny(cache.roleBindings(), binding -> queue.add(binding.getMetadata().getNamespace()));
        onAny(
                cache.applications(),
                application -> soon.accept(application.getMetadata().getNamespace()));
        // Owners can choose a trust tier once the zone has been opened.
        cache.settings()
                .addEventHandler(ChangeHandler.comparing(
                        (before, after) -> {
                            if (OpenTerms.of(before).isPresent()
                                    != OpenTerms.of(after).isPresent()) {
                                cache.projects().getIndexer().listKeys().forEach(queue::add);
                            }
                        },
                        _ -> {}));
        // Changes to network rules are not delayed.
        cache.applications()
                .addEventHandler(ChangeHandler.comparing(
                        (before, after) -> {
                            if (!Objects.equals(rules(before), rules(after))) {
                                queue.add(after.getMetadata().getNamespace());
                            }
                        },
                        gone -> {}));
        onAny(cache.releases(), release -> soon.accept(release.getMetadata().getNamespace()));
        onAny(cache.pods(), pod -> soon.accept(pod.getMetadata().getNamespace()));
    }

    /** Returns the fields that determine an application's NetworkPolicy. */
    private static List<Object> rules(@Nullable Application application) {
        return application == null || application.getSpec() == null
                ? List.of()
                : Stream.of(
                                application.getSpec().access(),
                                application.getSpec().egress(),
                                application.getMetadata().getDeletionTimestamp(),
                                application.state().id())
                        .filter(Objects::nonNull)
                        .map(Object.class::cast)
                        .toList();
    }

    private static <T extends HasMetadata> void onAny(SharedIndexInformer<T> informer, Consumer<T> changed) {
        informer.addEventHandler(ChangeHandler.of(changed, changed));
    }
}
