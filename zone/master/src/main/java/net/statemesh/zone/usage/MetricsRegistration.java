// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import io.fabric8.kubernetes.api.model.APIServiceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Base64;
import java.util.List;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;

/** Registers the {@link MetricsServer} with the API server's aggregation layer. */
public final class MetricsRegistration {
    private static final String NAME = "resource-metrics";
    private static final String PORT_NAME = "https";
    private static final int SERVICE_PORT = 443;
    private static final int PRIORITY = 100;

    /** The name for which the server's certificate must be valid. */
    public static final String HOST = NAME + "." + SystemNames.NAMESPACE + ".svc";

    private MetricsRegistration() {}

    /** Returns the Service and the APIService for a server whose certificate this CA has signed. */
    public static List<HasMetadata> manifests(byte[] authorityPem) {
        return List.of(
                new ServiceBuilder()
                        .withMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, NAME))
                        .withNewSpec()
                        .withClusterIP("None")
                        .addNewPort()
                        .withName(PORT_NAME)
                        .withPort(SERVICE_PORT)
                        .endPort()
                        .endSpec()
                        .build(),
                new APIServiceBuilder()
                        .withMetadata(ObjectMetadata.named(MetricsObjects.VERSION + "." + MetricsObjects.GROUP))
                        .withNewSpec()
                        .withGroup(MetricsObjects.GROUP)
                        .withVersion(MetricsObjects.VERSION)
                        .withGroupPriorityMinimum(PRIORITY)
                        .withVersionPriority(PRIORITY)
                        .withCaBundle(Base64.getEncoder().encodeToString(authorityPem))
                        .withNewService(NAME, SystemNames.NAMESPACE, SERVICE_PORT)
                        .endSpec()
                        .build());
    }

    /**
     * Makes this server the only endpoint. The aggregation layer picks endpoints at random, so it must not know those
     * of dead machines.
     */
    public static void publish(KubernetesClient client, String address, int port) {
        EndpointSlice slice = new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(NAME)
                .addToLabels("kubernetes.io/service-name", NAME)
                .endMetadata()
                .withAddressType("IPv4")
                .addNewPort()
                .withName(PORT_NAME)
                .withPort(port)
                .endPort()
                .addNewEndpoint()
                .withAddresses(address)
                .withNewConditions()
                .withReady(true)
                .endConditions()
                .endEndpoint()
                .build();
        EndpointSlice present = client.resource(slice).get();
        if (present == null) {
            client.resource(slice).create();
        } else if (!present.getEndpoints().equals(slice.getEndpoints())) {
            client.resource(slice).update();
        }
    }
}
