// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.net.InetAddress;
import java.util.List;
import net.statemesh.api.SystemNames;

/** Watches the router pods, and keeps the addresses of the zone's routers. The caller starts the other two informers. */
final class RouterWatch implements AutoCloseable {
    private final SharedIndexInformer<Pod> pods;
    private final SharedIndexInformer<Node> nodes;
    private final SharedIndexInformer<ConfigMap> settings;
    private volatile List<InetAddress> healthy = List.of();
    private volatile List<InetAddress> peers = List.of();

    RouterWatch(KubernetesClient client, SharedIndexInformer<Node> nodes, SharedIndexInformer<ConfigMap> settings) {
        this.nodes = nodes;
        this.settings = settings;
        pods = KubernetesRoutes.informer(
                client.pods()
                        .inNamespace(SystemNames.NAMESPACE)
                        .withLabel("app.kubernetes.io/name", SystemNames.ROUTER),
                RoutedParts.ofOtherPods());
        pods.addEventHandler(new Changes<>(_ -> updateHealthy()));
        pods.addEventHandler(new Changes<>(_ -> updatePeers()));
        settings.addEventHandler(new Changes<>(_ -> updatePeers()));
        nodes.addEventHandler(new Changes<>(_ -> updateHealthy()));
    }

    void start() {
        KubernetesRoutes.start(pods, _ -> updateHealthy());
    }

    List<InetAddress> healthy() {
        return healthy;
    }

    List<InetAddress> peers() {
        return peers;
    }

    private synchronized void updateHealthy() {
        healthy = HealthyRouters.of(pods.getStore().list(), nodes.getStore()::getByKey);
    }

    private synchronized void updatePeers() {
        peers = PeerRouters.of(pods.getStore().list(), settings.getStore().list());
    }

    @Override
    public void close() {
        pods.stop();
    }
}
