// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.proxy;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;
import net.statemesh.machine.Ipv4Range;

/**
 * Resolves a pod or Service to a pod address that the server may connect to. Network policies do not restrict the
 * server, and clients can write any address into a status or EndpointSlice. An address is therefore accepted only
 * within the pod range of the pod's node.
 */
public final class PodTargets {

    private static final int MAX_PORT = 65_535;
    private static final int HTTP = 80;

    private final ObjectStore store;
    private final Predicate<InetAddress> mayBePod;

    /** Creates the resolver. Nodes report their own ranges, so an address must also pass {@code mayBePod}. */
    public PodTargets(ObjectStore store, Predicate<InetAddress> mayBePod) {
        this.store = store;
        this.mayBePod = mayBePod;
    }

    /** Resolves a pod. {@code port} is a number, a name, or empty for the first port. */
    InetSocketAddress ofPod(String namespace, String name, String port) {
        StoredObject pod = store.get(new ObjectKey("pods", namespace, name));
        if (pod == null) {
            throw ApiException.notFound("", "pods", name);
        }
        int number = podPort(pod.tree(), port);
        return new InetSocketAddress(
                address(pod)
                        .orElseThrow(() -> ApiException.badRequest("address not allowed: pod " + name
                                + " has the address \"" + Json.text(pod.tree(), "status", "podIP")
                                + "\"; the pod must be running with an address from its node's pod range")),
                number);
    }

    /**
     * Picks a random ready pod of a Service.
     *
     * @param port a Service port's number or name; empty for the unnamed or only port
     */
    public InetSocketAddress ofService(String namespace, String name, String port) {
        StoredObject service = store.get(new ObjectKey("services", namespace, name));
        if (service == null) {
            throw ApiException.notFound("", "services", name);
        }
        List<Map.Entry<String, Integer>> ready = ready(namespace, name, portName(service.tree(), port));
        Collections.shuffle(ready);
        List<StoredObject> pods = store.list("pods", namespace).objects();
        return ready.stream()
                .flatMap(endpoint -> pods.stream()
                        .filter(pod -> has(pod, endpoint.getKey()))
                        .flatMap(pod -> address(pod).stream())
                        .map(address -> new InetSocketAddress(address, endpoint.getValue())))
                .findFirst()
                .orElseThrow(() -> unavailable("no endpoints available for service \"" + name + "\""
                        + (ready.isEmpty() ? "" : ": none of its addresses is that of a pod of its namespace")));
    }

    private List<Map.Entry<String, Integer>> ready(String namespace, String service, String portName) {
        List<Map.Entry<String, Integer>> found = new ArrayList<>();
        for (StoredObject slice :
                store.list("endpointslices.discovery.k8s.io", namespace).objects()) {
            if (Meta.labels(slice.head())
                    .path("kubernetes.io/service-name")
                    .asText()
                    .equals(service)) {
                slice.tree()
                        .path("ports")
                        .valueStream()
                        .filter(port -> port.path("name").asText("").equals(portName))
                        .map(port -> port.path("port").asInt())
                        .filter(PodTargets::isPort)
                        .forEach(number -> slice.tree()
                                .path("endpoints")
                                .valueStream()
                                .filter(endpoint ->
                                        endpoint.at("/conditions/ready").asBoolean(true))
                                .forEach(endpoint -> found.add(
                                        Map.entry(endpoint.at("/addresses/0").asText(), number))));
            }
        }
        return found;
    }

    private static String portName(JsonNode service, String wanted) {
        JsonNode ports = service.at("/spec/ports");
        return ports.valueStream()
                .filter(port -> port.path("protocol").asText("TCP").equals("TCP"))
                .filter(port -> port.path("name").asText("").equals(wanted)
                        || port.path("port").asText().equals(wanted)
                        || (wanted.isEmpty() && ports.size() == 1))
                .map(port -> port.path("name").asText(""))
                .findFirst()
                .orElseThrow(() -> unavailable(
                        "no service port \"" + wanted + "\" found for service \"" + Meta.name(service) + "\"; it has "
                                + ports.valueStream()
                                        .map(port -> port.path("port").asText())
                                        .toList()));
    }

    private static int podPort(JsonNode pod, String wanted) {
        if (wanted.matches("\\d{1,5}") && isPort(Integer.parseInt(wanted))) {
            return Integer.parseInt(wanted);
        }
        return pod.at("/spec/containers")
                .valueStream()
                .flatMap(container -> container.path("ports").valueStream())
                .filter(port -> wanted.isEmpty() || port.path("name").asText().equals(wanted))
                .map(port -> port.path("containerPort").asInt())
                .findFirst()
                .or(() -> wanted.isEmpty() ? Optional.of(HTTP) : Optional.empty())
                .orElseThrow(() -> ApiException.badRequest("pod " + Meta.name(pod) + " has no port \"" + wanted
                        + "\"; accepted: 1 to 65535, or the name of a container's port"));
    }

    private Optional<InetAddress> address(StoredObject pod) {
        String text = Json.text(pod.tree(), "status", "podIP");
        StoredObject node = store.get(new ObjectKey("nodes", "", Json.text(pod.tree(), "spec", "nodeName")));
        Optional<Ipv4Range> range = Ipv4Range.parse(node == null ? "" : Json.text(node.tree(), "spec", "podCIDR"));
        return Ipv4Range.parse(text)
                .filter(one -> one.prefix() == Integer.SIZE && has(pod, one.toString()))
                // The first host address of the range belongs to the node.
                .filter(one -> range.filter(all -> all.contains(one) && one.first() - all.first() > 1)
                        .isPresent())
                .filter(_ -> store.list("pods", "").objects().stream()
                        .noneMatch(other ->
                                !other.key().namespace().equals(pod.key().namespace()) && has(other, text)))
                .map(_ -> InetAddress.ofLiteral(text))
                .filter(mayBePod);
    }

    /** Ignores terminated pods, whose address may have been reused. */
    private static boolean has(StoredObject pod, String address) {
        JsonNode status = pod.tree().path("status");
        return status.path("podIP").asText().equals(address)
                && !List.of("Succeeded", "Failed").contains(status.path("phase").asText());
    }

    private static boolean isPort(int number) {
        return number >= 1 && number <= MAX_PORT;
    }

    private static ApiException unavailable(String why) {
        return ApiException.of(503, "ServiceUnavailable", why);
    }
}
