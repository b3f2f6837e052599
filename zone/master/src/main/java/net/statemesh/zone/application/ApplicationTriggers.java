// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.zone.cache.ApplicationIndex;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.queue.WorkQueue;
import org.jspecify.annotations.Nullable;

/** Queues the applications that a watch event or a node or settings change affects. */
public final class ApplicationTriggers {
    private final ZoneCache cache;
    private final WorkQueue<ObjectKey> queue;

    public ApplicationTriggers(ZoneCache cache, WorkQueue<ObjectKey> queue) {
        this.cache = cache;
        this.queue = queue;
    }

    /** Registers the event handlers, which also queues all existing applications. */
    public void register() {
        cache.applications().addEventHandler(ChangeHandler.comparing(this::changed, application -> {
            add(application);
            addWaiting(application);
        }));
        cache.pods().addEventHandler(ChangeHandler.of(this::addOwner, pod -> {
            addOwner(pod);
            addWaiting(pod);
        }));
        cache.runs().addEventHandler(ChangeHandler.of(this::addOwner, this::addOwner));
        cache.projects().addEventHandler(ChangeHandler.comparing(this::projectChanged, gone -> {}));
    }

    /** Queues the applications with pods on the node. */
    public void nodeChanged(String node) {
        cache.podsOnNode(node).forEach(this::addOwner);
    }

    /** Queues all applications, because their names and addresses depend on the settings. */
    public void settingsChanged() {
        cache.applications().getIndexer().list().forEach(this::add);
    }

    /** Queues the application and, if its addresses changed, those that wait for an address or claim the same host. */
    private void changed(@Nullable Application before, Application after) {
        add(after);
        if (before != null
                && !(entrypoints(before).equals(entrypoints(after))
                        && hosts(before).equals(hosts(after))
                        && before.state().tcpPorts().equals(after.state().tcpPorts())
                        && before.state().udpPorts().equals(after.state().udpPorts()))) {
            addWaiting(after);
            Stream.concat(hosts(before).stream(), hosts(after).stream())
                    .flatMap(host -> cache.applicationIndex().claiming(host).stream())
                    .forEach(this::add);
        }
    }

    private static List<Entrypoint> entrypoints(Application application) {
        return application.getSpec() == null ? List.of() : application.getSpec().entrypoints();
    }

    private static Set<String> hosts(Application application) {
        return Set.copyOf(ApplicationIndex.hosts(application));
    }

    private void add(HasMetadata object) {
        queue.add(ObjectKey.of(object));
    }

    private void addOwner(HasMetadata part) {
        Map<String, String> labels = ObjectMetadata.labels(part);
        String application = labels.get(Labels.APPLICATION);
        if (application != null) {
            queue.add(new ObjectKey(part.getMetadata().getNamespace(), application));
        }
    }

    /**
     * Ignores status changes, which come with every pod, unless the project has a quota or an application waits for its
     * spend limit.
     */
    void projectChanged(@Nullable Project before, Project after) {
        ProjectSpec spec = after.getSpec();
        boolean hasBudget = AdmittedReplicas.budgetOf(after).isPresent();
        if (before == null
                || !Objects.equals(before.getSpec(), spec)
                || (spec != null && spec.quota() != null && spec.quota().limitsWorkloads())
                || hasBudget != AdmittedReplicas.budgetOf(before).isPresent()) {
            cache.applicationIndex().ofProject(after.getMetadata().getName()).forEach(this::add);
        } else if (hasBudget) {
            cache.applicationIndex()
                    .waitingForQuota(after.getMetadata().getName())
                    .forEach(this::add);
        }
    }

    /** Queues the applications that may be waiting for an address or quota that this object released. */
    private void addWaiting(HasMetadata released) {
        ApplicationIndex index = cache.applicationIndex();
        index.waitingForAddress().forEach(this::add);
        index.waitingForQuota(released.getMetadata().getNamespace()).forEach(this::add);
    }
}
