// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.PortSpec;

/** Builds the Service through which other applications reach an application's replicas. */
public final class ServiceBlueprint {
    /** Service names follow RFC 1035, but application names may begin with a digit. */
    private static final Pattern NAME = Pattern.compile("[a-z]([-a-z0-9]*[a-z0-9])?");

    private ServiceBlueprint() {}

    /** Returns empty if the application's name is not a valid Service name. */
    public static Optional<Service> of(Application application, String id) {
        String name = application.getMetadata().getName();
        if (!NAME.matcher(name).matches()) {
            return Optional.empty();
        }
        List<ServicePort> ports = ports(application.getSpec());
        return Optional.of(new ServiceBuilder()
                .withMetadata(ApplicationParts.metadata(application, id, "")
                        .withName(name)
                        .build())
                .withNewSpec()
                // A Service without ports is headless.
                .withClusterIP(ports.isEmpty() ? "None" : null)
                .withSelector(
                        Map.of(Labels.PROJECT, application.getMetadata().getNamespace(), Labels.APPLICATION, name))
                .withPorts(ports)
                .endSpec()
                .build());
    }

    private static List<ServicePort> ports(ApplicationSpec spec) {
        Map<String, ServicePort> ports = new LinkedHashMap<>();
        Stream.concat(
                        spec.containers().stream().flatMap(container -> container.ports().stream()),
                        spec.entrypoints().stream()
                                .map(entrypoint -> new PortSpec(
                                        null,
                                        entrypoint.port(),
                                        entrypoint.speaks().transport())))
                .forEach(port -> ports.putIfAbsent(plainName(port), port(port)));
        return List.copyOf(ports.values());
    }

    private static ServicePort port(PortSpec port) {
        return new ServicePortBuilder()
                .withName(Objects.requireNonNullElse(port.name(), plainName(port)))
                .withProtocol(port.protocol().name())
                .withPort(port.port())
                .withTargetPort(new IntOrString(port.port()))
                .build();
    }

    private static String plainName(PortSpec port) {
        return port.protocol().name().toLowerCase(Locale.ROOT) + "-" + port.port();
    }
}
