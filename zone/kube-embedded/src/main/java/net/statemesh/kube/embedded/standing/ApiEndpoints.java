// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.standing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import net.statemesh.kube.embedded.crud.Follower;
import net.statemesh.kube.embedded.crud.OwnObjects;
import net.statemesh.kube.embedded.resource.ResourceRegistry;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;
import net.statemesh.machine.Ipv4Range;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maintains the {@link ApiService} with its Endpoints and EndpointSlice. */
public final class ApiEndpoints implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ApiEndpoints.class);

    private final ObjectStore store;
    private final OwnObjects objects;
    private final ResourceType services;
    private final List<Wanted> wanted;
    private final Follower<String> follower;

    private record Wanted(ResourceType type, ObjectNode object) {}

    /**
     * Creates the objects before returning.
     *
     * @param range the cluster IP range, if any
     * @param server the unresolved address at which pods reach the server
     */
    public ApiEndpoints(
            ObjectStore store,
            OwnObjects objects,
            ResourceRegistry registry,
            Optional<Ipv4Range> range,
            InetSocketAddress server) {
        this.store = store;
        this.objects = objects;
        services = registry.builtin("", "services");
        wanted = List.of(
                new Wanted(services, ApiService.service(range.map(ApiService::address), server.getPort())),
                new Wanted(
                        registry.builtin("", "endpoints"),
                        ApiService.endpoints(server.getHostString(), server.getPort())),
                new Wanted(
                        registry.builtin("discovery.k8s.io", "endpointslices"),
                        ApiService.slice(server.getHostString(), server.getPort())));
        follower = new Follower<>("api-service", store, _ -> restore());
        for (Wanted each : wanted) {
            follower.follow(
                    each.type().id(),
                    change -> Optional.of(ApiService.NAME)
                            .filter(_ -> change.object().key().equals(key(each.type()))));
        }
        restore();
    }

    private void restore() {
        StoredObject present = store.get(key(services));
        if (present != null && !ApiService.isOwn(present.head())) {
            LOG.warn(
                    "pods cannot reach the API server: the Service default/kubernetes was created by another client; delete it");
            return;
        }
        wanted.forEach(each -> objects.keep(each.type(), key(each.type()), each.object()));
    }

    private static ObjectKey key(ResourceType type) {
        return type.key(ApiService.NAMESPACE, ApiService.NAME);
    }

    @Override
    public void close() {
        follower.close();
    }
}
