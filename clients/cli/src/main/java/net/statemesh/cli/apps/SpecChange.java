// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationSpecBuilder;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ComputeResources.Amounts;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.PortSpec;
import net.statemesh.api.application.ProbeSpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import org.jspecify.annotations.Nullable;

/** Computes the spec that flags ask for, on top of what is there. Pure. */
final class SpecChange {
    static final String PORT = "PORT";

    private static final int PROBE_PERIOD_SECONDS = 1;
    private static final Pattern EXPANDED_DOLLAR =
            Pattern.compile("\\$(?!\\(" + EnvVariable.INGRESS_DOMAIN + "\\))(?:(?=[$(])|(?<=\\$\\$))");

    private SpecChange() {}

    /** {@code before} is absent for a new application, which gets one container of its own name. */
    static ApplicationSpec apply(String name, Optional<ApplicationSpec> before, String image, DeployFlags flags) {
        ContainerSpec first =
                before.map(spec -> spec.containers().getFirst()).orElseGet(() -> ContainerSpec.of(name, image));
        ContainerSpec changed = container(followingPort(first, before, flags), image, flags);
        Entrypoint.Protocol protocol = Optional.ofNullable(flags.route.protocol)
                .or(() -> before.flatMap(spec ->
                        spec.entrypoints().stream().map(Entrypoint::speaks).findFirst()))
                .orElse(Entrypoint.Protocol.HTTP);
        if (flags.port != null) {
            changed = protocol == Entrypoint.Protocol.UDP
                    ? listeningForUdp(changed, flags.port)
                    : listening(changed, flags.port);
        }
        List<ContainerSpec> containers =
                new ArrayList<>(before.map(ApplicationSpec::containers).orElse(List.of()));
        if (containers.isEmpty()) {
            containers.add(changed);
        } else {
            containers.set(0, changed);
        }
        ApplicationSpecBuilder spec = before.map(ApplicationSpec::toBuilder).orElseGet(ApplicationSpec::of);
        spec.containers(containers).stopped(false);
        if (flags.replicas != null) {
            // a count that is given ends autoscaling, as with `apps scale N`; the plan shows it
            spec.replicas(flags.replicas).autoscaling(null);
        }
        if (flags.port != null) {
            spec.entrypoints(
                    entrypoints(name, before.map(ApplicationSpec::entrypoints).orElse(List.of()), flags.port));
        }
        if (!flags.pullSecrets.isEmpty()) {
            spec.imagePullSecrets(flags.pullSecrets);
        }
        flags.placement.change(before, spec);
        flags.tasks.change(before.map(ApplicationSpec::schedules).orElse(List.of()), spec);
        return flags.route.change(spec.build());
    }

    /** Where sources are to listen: what flags say, else where the application does; nothing where neither says. */
    static Optional<Integer> port(Optional<ApplicationSpec> before, DeployFlags flags) {
        return Optional.ofNullable(flags.port)
                .or(() -> flags.variable(PORT)
                        .filter(text -> text.matches("[1-9]\\d{0,4}"))
                        .map(Integer::valueOf))
                .or(() -> before.flatMap(spec ->
                        spec.entrypoints().stream().map(Entrypoint::port).findFirst()));
    }

    /** Sets variables of the first container, in place of those with the same names. */
    static ApplicationSpec withVariables(ApplicationSpec spec, List<EnvVariable> variables) {
        List<ContainerSpec> containers = new ArrayList<>(spec.containers());
        Map<String, EnvVariable> merged = new LinkedHashMap<>();
        Stream.concat(containers.getFirst().env().stream(), variables.stream())
                .forEach(each -> merged.put(each.name(), each));
        containers.set(0, containers.getFirst().withEnv(List.copyOf(merged.values())));
        return spec.toBuilder().containers(containers).build();
    }

    /** A PORT variable that names the routed port moves with {@code --port}. */
    private static ContainerSpec followingPort(
            ContainerSpec container, Optional<ApplicationSpec> before, DeployFlags flags) {
        List<Integer> routed = before.stream()
                .flatMap(spec -> spec.entrypoints().stream())
                .map(Entrypoint::port)
                .distinct()
                .toList();
        if (flags.port == null || routed.size() != 1) {
            return container;
        }
        EnvVariable old = EnvVariable.of(PORT, routed.getFirst().toString());
        EnvVariable moved = EnvVariable.of(PORT, flags.port.toString());
        return container.withEnv(container.env().stream()
                .map(each -> each.equals(old) ? moved : each)
                .toList());
    }

    private static ContainerSpec container(ContainerSpec before, String image, DeployFlags flags) {
        return before.withImage(image)
                .withEnv(environment(before.env(), flags))
                .withResources(resources(before.resources(), flags));
    }

    /** Hosts and paths stay; the one port that they lead to changes. */
    private static List<Entrypoint> entrypoints(String name, List<Entrypoint> before, int port) {
        if (before.stream().anyMatch(entrypoint -> entrypoint.port() == port)) {
            return before;
        }
        if (before.stream().map(Entrypoint::port).distinct().count() > 1) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--port is '" + port + "', but '" + name + "' has entrypoints to several ports: "
                            + String.join(
                                    ", ",
                                    before.stream()
                                            .map(entrypoint -> entrypoint.path() + " to " + entrypoint.port())
                                            .toList())
                            + ".",
                    List.of(),
                    List.of("change the manifest and deploy it with -f"));
        }
        return before.isEmpty()
                ? List.of(Entrypoint.toPort(port))
                : before.stream().map(entrypoint -> entrypoint.withPort(port)).toList();
    }

    /** Declares the port; ready means that somebody listens there, so that no request is routed earlier. */
    private static ContainerSpec listening(ContainerSpec container, int port) {
        if (container.ports().stream()
                .anyMatch(declared -> declared.port() == port && declared.protocol() == PortSpec.Protocol.TCP)) {
            return container;
        }
        List<PortSpec> ports = new ArrayList<>(container.ports());
        ports.removeIf(declared -> declared.equals(PortSpec.tcp(declared.port()))); // what an earlier --port declared
        ports.add(PortSpec.tcp(port));
        ProbeSpec before = container.readinessProbe();
        boolean ownProbe = before != null && before.tcp() == null;
        return container
                .withPorts(ports)
                .withProbes(
                        ownProbe ? before : ProbeSpec.tcp(port, PROBE_PERIOD_SECONDS),
                        container.livenessProbe(),
                        container.startupProbe());
    }

    /** Nothing shows whether somebody listens there; a probe of TCP that an earlier {@code --port} made would never pass. */
    private static ContainerSpec listeningForUdp(ContainerSpec container, int port) {
        PortSpec wanted = new PortSpec(null, port, PortSpec.Protocol.UDP);
        if (container.ports().stream()
                .anyMatch(declared -> declared.port() == port && declared.protocol() == wanted.protocol())) {
            return container;
        }
        ProbeSpec before = container.readinessProbe();
        return container
                .withPorts(Stream.concat(
                                container.ports().stream().filter(declared -> declared.name() != null),
                                Stream.of(wanted))
                        .toList())
                .withProbes(
                        before != null && before.tcp() == null ? before : null,
                        container.livenessProbe(),
                        container.startupProbe());
    }

    private static List<EnvVariable> environment(List<EnvVariable> before, DeployFlags flags) {
        Map<String, EnvVariable> merged = new LinkedHashMap<>();
        before.forEach(variable -> merged.put(variable.name(), variable));
        flags.unsetEnv.forEach(merged::remove);
        flags.env.forEach((name, value) -> merged.put(name, EnvVariable.of(name, asTyped(value))));
        return List.copyOf(merged.values());
    }

    /** Doubles the dollars that the node would expand: those before another one or before a name in brackets. */
    static String asTyped(String value) {
        return EXPANDED_DOLLAR.matcher(value).replaceAll("\\$\\$");
    }

    private static @Nullable ComputeResources resources(@Nullable ComputeResources before, DeployFlags flags) {
        if (flags.cpu == null && flags.memory == null) {
            return before;
        }
        Amounts limits = before == null || before.limits() == null ? new Amounts(null, null) : before.limits();
        return ComputeResources.exactly(
                flags.cpu == null ? limits.cpu() : new Quantity(flags.cpu),
                flags.memory == null ? limits.memory() : new Quantity(flags.memory));
    }
}
