// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.service;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Objects;
import net.statemesh.api.application.Application;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.plan.application.ServiceBlueprint;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each application an owned Service with its name, unless that is not a valid Service name. It leaves an existing
 * Service with another owner alone.
 */
public final class ServiceController implements AutoCloseable {
    private static final int WORKERS = 2;
    private static final int CONFLICT = 409;
    private static final int INVALID = 422;
    private static final String NONE = "None";
    private static final Logger LOG = LoggerFactory.getLogger(ServiceController.class);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final Workers<ObjectKey> workers;
    private volatile boolean clusterHasAddresses = true;

    /** Starts the controller. The cache must be synced. */
    public ServiceController(KubernetesClient client, ZoneCache cache) {
        this.client = client;
        this.cache = cache;
        WorkQueue<ObjectKey> queue = new WorkQueue<>();
        cache.applications()
                .addEventHandler(ChangeHandler.comparing(
                        (before, after) -> {
                            if (before == null || !isSame(before, after)) {
                                queue.add(ObjectKey.of(after));
                            }
                        },
                        gone -> {}));
        cache.services()
                .addEventHandler(ChangeHandler.of(
                        service -> queue.add(ObjectKey.of(service)), gone -> queue.add(ObjectKey.of(gone))));
        this.workers = Workers.start("service", WORKERS, queue, this::reconcile);
    }

    @Override
    public void close() {
        workers.close();
    }

    private static boolean isSame(Application before, Application after) {
        return Objects.equals(before.state().id(), after.state().id())
                && Objects.equals(before.getSpec(), after.getSpec());
    }

    private void reconcile(ObjectKey key) {
        Application application = cache.applications().getIndexer().getByKey(key.toString());
        String id = application == null ? null : application.state().id();
        if (application == null
                || id == null
                || application.getSpec() == null
                || application.getMetadata().getDeletionTimestamp() != null) {
            return;
        }
        Service present = cache.services().getIndexer().getByKey(key.toString());
        ServiceBlueprint.of(application, id).ifPresent(wanted -> {
            if (present == null) {
                create(wanted);
            } else if (present.hasOwnerReferenceFor(application)) {
                update(present, wanted);
            }
        });
    }

    private void create(Service wanted) {
        try {
            client.resource(wanted).create();
        } catch (KubernetesClientException e) {
            if (e.getCode() != CONFLICT && e.getCode() != INVALID) {
                throw e;
            }
            LOG.info("application={} has no Service of its own: {}", ObjectKey.of(wanted), e.getMessage());
        }
    }

    /** Keeps the last ports if none are wanted, because a Service with a cluster IP needs one. */
    private void update(Service present, Service wanted) {
        List<ServicePort> ports = wanted.getSpec().getPorts();
        if (!ports.isEmpty() && NONE.equals(present.getSpec().getClusterIP()) && clusterHasAddresses) {
            // A headless Service cannot get a cluster IP later, so it is recreated.
            client.resource(present).delete();
            Service made = client.resource(wanted).create();
            clusterHasAddresses = !NONE.equals(made.getSpec().getClusterIP());
            return;
        }
        if (!ports.isEmpty() && !ports.equals(plain(present.getSpec().getPorts()))) {
            client.resource(new ServiceBuilder(present)
                            .editSpec()
                            .withPorts(ports)
                            .endSpec()
                            .build())
                    .update();
        }
    }

    /** Omits the fields that the cluster adds. */
    private static List<ServicePort> plain(List<ServicePort> ports) {
        return ports.stream()
                .map(port -> new ServicePort(
                        null, port.getName(), null, port.getPort(), port.getProtocol(), port.getTargetPort()))
                .toList();
    }
}
