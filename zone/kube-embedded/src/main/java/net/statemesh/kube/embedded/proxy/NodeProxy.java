// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.proxy;

import java.util.concurrent.CompletionException;
import net.statemesh.kube.embedded.crud.ResourceService;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;

/** Serves {@code nodes/NAME/proxy/PATH} by fetching the path, such as metrics, from the kubelet. */
public final class NodeProxy implements ResourceService.Subresource {
    private final ObjectStore store;
    private final KubeletConnector connector;

    public NodeProxy(ObjectStore store, KubeletConnector connector) {
        this.store = store;
        this.connector = connector;
    }

    @Override
    public void serve(ResourceCall call) {
        StoredObject node = call.existing(store);
        String target = call.http().target();
        String proxy = "/nodes/" + call.path().name() + "/proxy";
        String beyond = target.substring(target.indexOf(proxy) + proxy.length());
        try {
            KubeletDocument.Page page = KubeletDocument.get(
                            connector,
                            KubeletAddress.of(node),
                            beyond.startsWith("/") ? beyond : "/" + beyond,
                            call.exchange().channel().eventLoop())
                    .join();
            call.exchange().send(page.status(), page.type(), page.body());
        } catch (CompletionException e) {
            throw ApiException.of(
                    502,
                    "BadGateway",
                    String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()));
        }
    }
}
