// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import com.fasterxml.jackson.core.JsonProcessingException;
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
import net.statemesh.machine.Json;

/** Determines whether and where a pod can receive requests. */
final class Replicas {
    private Replicas() {}

    /** Whether the pod has an IP address and is neither finished nor terminating. */
    static boolean isAlive(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null
                && pod.getStatus() != null
                && pod.getStatus().getPodIP() != null
                && !pod.getStatus().getPodIP().isEmpty()
                && !StatusConditions.isFinished(pod);
    }

    /** Whether the pod is ready and not draining. */
    static boolean isReady(Pod pod) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        boolean draining = annotations != null && annotations.containsKey(Annotations.DRAINING_SINCE);
        return !draining && StatusConditions.isReady(pod);
    }

    /** Returns the pods' endpoints for an entrypoint, omitting pods that do not serve it. */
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

    /** Returns a pod's endpoint for a Service port, or empty if it lacks the named target port. */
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

    /** Returns the named TCP ports, including those of sidecars. */
    static Stream<ContainerPort> namedPorts(Pod pod) {
        return Stream.concat(
                        pod.getSpec().getContainers().stream(),
                        pod.getSpec().getInitContainers().stream().filter(Sidecars::isSidecar))
                .flatMap(container -> container.getPorts().stream())
                .filter(port -> port.getName() != null
                        && (port.getProtocol() == null || port.getProtocol().equals("TCP")));
    }

    /** A pod without a valid ports annotation is assumed to match the current spec. */
    private static Optional<Integer> port(Pod pod, Entrypoint entrypoint) {
        Map<String, String> annotations = pod.getMetadata().getAnnotations();
        String ports = annotations == null ? null : annotations.get(Annotations.PORTS);
        if (ports == null) {
            return Optional.of(entrypoint.port());
        }
        try {
            return Json.standard().readValue(ports, ReplicaPorts.class).portFor(entrypoint);
        } catch (JsonProcessingException e) {
            return Optional.of(entrypoint.port());
        }
    }
}
