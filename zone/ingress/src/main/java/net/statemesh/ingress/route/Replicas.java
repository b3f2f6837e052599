// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.Sidecars;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.ReplicaPorts;

/** Reads from a pod whether it may get requests, and where. */
final class Replicas {
    private static final ObjectMapper JSON = new ObjectMapper();

    private Replicas() {}

    /** Neither ended nor asked to end, and with an address. */
    static boolean isAlive(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null
                && pod.getStatus() != null
                && pod.getStatus().getPodIP() != null
                && !pod.getStatus().getPodIP().isEmpty()
                && !StatusConditions.isFinished(pod);
    }

    /** Ready for new requests: one that is about to be ended only finishes those that it has. */
    static boolean isReady(Pod pod) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        boolean draining = annotations != null && annotations.containsKey(Annotations.DRAINING_SINCE);
        return !draining && StatusConditions.isReady(pod);
    }

    /** Where these replicas answer for an entrypoint; those that do not are left out. */
    static List<Endpoint> endpoints(List<Pod> pods, Entrypoint entrypoint) {
        return pods.stream()
                .flatMap(pod -> port(pod, entrypoint)
                        .map(port -> new Endpoint(
                                pod.getStatus().getPodIP(),
                                port,
                                pod.getMetadata().getName()))
                        .stream())
                .toList();
    }

    /** Where a pod answers for a port of a Service; empty when it has no port of the name that the Service asks for. */
    static Optional<Endpoint> endpoint(Pod pod, ServicePort port) {
        IntOrString target = Objects.requireNonNullElseGet(port.getTargetPort(), () -> new IntOrString(port.getPort()));
        return Optional.ofNullable(target.getIntVal())
                .or(() -> namedPorts(pod)
                        .filter(each -> each.getName().equals(target.getStrVal()))
                        .map(ContainerPort::getContainerPort)
                        .findFirst())
                .map(number -> new Endpoint(
                        pod.getStatus().getPodIP(), number, pod.getMetadata().getName()));
    }

    /** Those for TCP, of sidecars too. */
    static Stream<ContainerPort> namedPorts(Pod pod) {
        return Stream.concat(
                        pod.getSpec().getContainers().stream(),
                        pod.getSpec().getInitContainers().stream().filter(Sidecars::isSidecar))
                .flatMap(container -> container.getPorts().stream())
                .filter(port -> port.getName() != null
                        && (port.getProtocol() == null || port.getProtocol().equals("TCP")));
    }

    /** A replica that does not say what it was made for is taken to be made for what is wanted now. */
    private static Optional<Integer> port(Pod pod, Entrypoint entrypoint) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        String ports = annotations == null ? null : annotations.get(Annotations.PORTS);
        if (ports == null) {
            return Optional.of(entrypoint.port());
        }
        try {
            return JSON.readValue(ports, ReplicaPorts.class).portFor(entrypoint);
        } catch (JsonProcessingException e) {
            return Optional.of(entrypoint.port());
        }
    }
}
