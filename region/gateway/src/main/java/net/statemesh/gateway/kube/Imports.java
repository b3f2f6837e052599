// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.api.region.RegionNames;
import net.statemesh.gateway.plan.Offer;
import net.statemesh.gateway.plan.ProjectLinks;
import net.statemesh.mesh.membership.MeshJson;

/**
 * The Services and EndpointSlices that stand for remote projects. They are in the system namespace, where customers
 * cannot write. Pure.
 */
final class Imports {
    static final String SERVICE_NAME = "kubernetes.io/service-name";
    /** A digest of the wanted content, which cannot be compared directly because the API server adds defaults. */
    static final String CONTENT = ApiGroup.GROUP + "/peer-content";

    private Imports() {}

    /**
     * Returns the objects by name. A Service comes after its endpoints, so that its name resolves only once it works.
     */
    static Map<String, HasMetadata> of(List<ProjectLinks.Link> links) {
        Map<String, HasMetadata> objects = new LinkedHashMap<>();
        for (ProjectLinks.Link link : links) {
            String local = link.local().project();
            List<HasMetadata> own = new ArrayList<>(List.of(slice(
                    link,
                    "pods " + local,
                    RegionNames.PEER_OF,
                    local,
                    new Offer.Backend(List.of(), link.remote().pods()))));
            for (Offer.Service remote : link.remote().services()) {
                Service service = service(link, remote);
                String name = service.getMetadata().getName();
                for (int i = 0; i < remote.backends().size(); i++) {
                    own.add(slice(
                            link,
                            name + i,
                            SERVICE_NAME,
                            name,
                            remote.backends().get(i)));
                }
                own.add(service);
            }
            own.forEach(object -> objects.put(object.getMetadata().getName(), object));
        }
        return objects;
    }

    /** A Service cannot become headless or cease to be, so that is part of its name. */
    private static Service service(ProjectLinks.Link link, Offer.Service remote) {
        boolean headless = remote.ports().isEmpty();
        return new ServiceBuilder()
                .withMetadata(metadata(link, headless + " " + remote.name(), remote.ports())
                        .addToLabels(RegionNames.PEER_SERVICE, remote.name())
                        .build())
                .withNewSpec()
                .withClusterIP(headless ? "None" : null)
                .withPorts(remote.ports().stream()
                        .map(port -> new ServicePortBuilder()
                                .withName(port.name().isEmpty() ? null : port.name())
                                .withProtocol(port.protocol())
                                .withPort(port.number())
                                .build())
                        .toList())
                .endSpec()
                .build();
    }

    private static EndpointSlice slice(
            ProjectLinks.Link link, String purpose, String label, String value, Offer.Backend backend) {
        EndpointSliceBuilder slice = new EndpointSliceBuilder()
                .withMetadata(metadata(link, purpose, backend)
                        .addToLabels(label, value)
                        .addToLabels("endpointslice.kubernetes.io/managed-by", "statemesh-region")
                        .build())
                .withAddressType("IPv4");
        backend.ports()
                .forEach(port -> slice.addNewPort()
                        .withName(port.name())
                        .withProtocol(port.protocol())
                        .withPort(port.number())
                        .endPort());
        backend.addresses()
                .forEach(address ->
                        slice.addNewEndpoint().withAddresses(address.toString()).endEndpoint());
        return slice.build();
    }

    private static ObjectMetaBuilder metadata(ProjectLinks.Link link, String purpose, Object content) {
        String project = link.remote().project();
        return new ObjectMetaBuilder()
                .withNamespace(SystemNames.NAMESPACE)
                .withName("peer-" + digest(List.of(link.zone(), project, purpose)))
                .addToLabels(RegionNames.PEER_ZONE, link.zone())
                .addToLabels(RegionNames.PEER_PROJECT, project)
                .addToAnnotations(CONTENT, digest(content));
    }

    private static String digest(Object content) {
        return UUID.nameUUIDFromBytes(MeshJson.write(content)).toString();
    }
}
