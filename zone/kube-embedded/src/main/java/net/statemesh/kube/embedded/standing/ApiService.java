// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.standing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import net.statemesh.kube.embedded.authn.User;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.machine.Ipv4Range;

/** The Service {@code default/kubernetes}, which points to this server. */
public final class ApiService {

    static final String NAMESPACE = "default";
    static final String NAME = "kubernetes";

    private static final String SERVICE_NAME = "kubernetes.io/service-name";
    private static final String COMPONENT = "component";
    private static final String SERVER = "apiserver";
    private static final int HTTPS = 443;

    private ApiService() {}

    /** Returns the first address of the range. It is never allocated, so it is free even in existing zones. */
    public static String address(Ipv4Range services) {
        return new Ipv4Range(services.first(), Integer.SIZE).toString();
    }

    /**
     * Lets only {@code system:masters} create or update this Service and its endpoints, because pods send their tokens
     * there.
     */
    public static void guard(ResourceCall call, JsonNode written) {
        String service = switch (call.type().id()) {
            case "services", "endpoints" -> Meta.name(written);
            case "endpointslices.discovery.k8s.io" ->
                Meta.name(written).equals(NAME)
                        ? NAME
                        : Meta.labels(written).path(SERVICE_NAME).asText();
            default -> "";
        };
        if (service.equals(NAME)
                && call.namespace().equals(NAMESPACE)
                && !call.user().inGroup(User.MASTERS)) {
            throw ApiException.forbidden(
                    call.type().group(),
                    call.type().plural(),
                    Meta.name(written),
                    "the Service default/kubernetes is reserved for the API server; choose another name");
        }
    }

    /** Recognizes the server's own Service by its label. An older zone may have a user's Service of the same name. */
    static boolean isOwn(JsonNode service) {
        return Meta.labels(service).path(COMPONENT).asText().equals(SERVER);
    }

    /** Builds the Service, which is headless if {@code address} is empty. */
    static ObjectNode service(Optional<String> address, int serverPort) {
        ObjectNode service = Json.object();
        Meta.of(service).putObject("labels").put(COMPONENT, SERVER).put("provider", NAME);
        ObjectNode spec = service.putObject("spec").put("type", "ClusterIP").put("clusterIP", address.orElse("None"));
        spec.putArray("clusterIPs").add(address.orElse("None"));
        spec.putArray("ipFamilies").add("IPv4");
        spec.put("ipFamilyPolicy", "SingleStack")
                .put("internalTrafficPolicy", "Cluster")
                .put("sessionAffinity", "None");
        spec.putArray("ports").add(port(HTTPS).put("targetPort", serverPort));
        service.putObject("status").putObject("loadBalancer");
        return service;
    }

    static ObjectNode endpoints(String host, int port) {
        ObjectNode endpoints = Json.object();
        Meta.of(endpoints).putObject("labels").put("endpointslice.kubernetes.io/skip-mirror", "true");
        ObjectNode subset = endpoints.putArray("subsets").addObject();
        subset.putArray("addresses").addObject().put("ip", host);
        subset.putArray("ports").add(port(port));
        return endpoints;
    }

    static ObjectNode slice(String host, int port) {
        ObjectNode slice = Json.object();
        Meta.of(slice).putObject("labels").put(SERVICE_NAME, NAME);
        ObjectNode endpoint =
                slice.put("addressType", "IPv4").putArray("endpoints").addObject();
        endpoint.putArray("addresses").add(host);
        endpoint.putObject("conditions").put("ready", true);
        slice.putArray("ports").add(port(port));
        return slice;
    }

    private static ObjectNode port(int number) {
        return Json.object().put("name", "https").put("port", number).put("protocol", "TCP");
    }
}
