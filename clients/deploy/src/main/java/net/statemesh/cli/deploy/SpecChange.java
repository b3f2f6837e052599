// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import io.fabric8.kubernetes.api.model.Quantity;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
import net.statemesh.api.application.Task;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.client.ClientErrors;
import org.jspecify.annotations.Nullable;

/**
 * Applies deploy settings to an existing or new application spec. It writes nothing, and {@code Deployment} validates
 * the result.
 */
public final class SpecChange {
    static final String PORT = "PORT";

    private static final String PROCFILE = "Procfile";
    private static final int PROBE_PERIOD_SECONDS = 1;
    private static final Pattern EXPANDED_DOLLAR =
            Pattern.compile("\\$(?!\\(" + EnvVariable.INGRESS_DOMAIN + "\\))(?:(?=[$(])|(?<=\\$\\$))");

    private SpecChange() {}

    /**
     * Returns the changed spec, which is no longer stopped unless an edit stops it. {@code before} is empty for a new
     * application, which gets one container named after it.
     */
    public static ApplicationSpec apply(
            String name,
            Optional<ApplicationSpec> before,
            String image,
            AppSettings settings,
            Optional<BuiltImage.Detected> detected,
            SpecEdit.SecretStore secrets) {
        ApplicationSpec spec = withSecretVariables(withSettings(name, before, image, settings), settings, secrets);
        if (detected.isPresent()) {
            spec = withDetected(spec, detected.get(), settings);
        }
        for (SpecEdit edit : settings.edits()) {
            spec = edit.apply(spec, secrets);
        }
        return spec;
    }

    /** Changes only what belongs to the code: the first container's image and the Procfile's release command. */
    static ApplicationSpec withImage(ApplicationSpec before, String image, Optional<BuiltImage.Detected> detected) {
        List<ContainerSpec> containers = new ArrayList<>(before.containers());
        containers.set(0, containers.getFirst().withImage(image));
        ApplicationSpec spec = before.toBuilder().containers(containers).build();
        return detected.map(found -> withProcfileRelease(spec, found.releaseCommand()))
                .orElse(spec);
    }

    private static ApplicationSpec withSettings(
            String name, Optional<ApplicationSpec> before, String image, AppSettings settings) {
        ContainerSpec first =
                before.map(spec -> spec.containers().getFirst()).orElseGet(() -> ContainerSpec.of(name, image));
        ContainerSpec changed = container(followingPort(first, before, settings), image, settings);
        Entrypoint.Protocol protocol = Optional.ofNullable(settings.protocol())
                .or(() -> before.flatMap(spec ->
                        spec.entrypoints().stream().map(Entrypoint::speaks).findFirst()))
                .orElse(Entrypoint.Protocol.HTTP);
        if (settings.port() != null) {
            changed = protocol == Entrypoint.Protocol.UDP
                    ? listeningForUdp(changed, settings.port())
                    : listening(changed, settings.port());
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
        if (settings.replicas() != null) {
            // An explicit count turns autoscaling off, as `apps scale N` does. The plan shows this.
            spec.replicas(settings.replicas()).autoscaling(null);
        }
        if (settings.port() != null) {
            spec.entrypoints(
                    entrypoints(name, before.map(ApplicationSpec::entrypoints).orElse(List.of()), settings.port()));
        }
        if (!settings.pullSecrets().isEmpty()) {
            spec.imagePullSecrets(settings.pullSecrets());
        }
        return spec.build();
    }

    private static ApplicationSpec withSecretVariables(
            ApplicationSpec spec, AppSettings settings, SpecEdit.SecretStore secrets) {
        Map<String, byte[]> contents = new TreeMap<>();
        settings.secretEnv().forEach((name, value) -> contents.put(name, value.getBytes(StandardCharsets.UTF_8)));
        contents.keySet().removeAll(settings.env().keySet());
        settings.unsetEnv().forEach(contents::remove);
        if (contents.isEmpty()) {
            return spec;
        }
        String secret = ClientErrors.unlessForbidden(
                        () -> Optional.of(secrets.place(contents)), Optional.<String>empty())
                .orElseThrow(() -> new StateMeshException(
                        ClientErrors.FORBIDDEN,
                        "A Secret has to hold " + String.join(", ", contents.keySet())
                                + ", and you may not write the project's Secrets.",
                        "ask a developer of the project to set these variables once; later deploys keep them",
                        "set a variable that is not a credential in a manifest"));
        return withVariables(
                spec,
                contents.keySet().stream()
                        .map(name -> new EnvVariable(name, null, new EnvVariable.SecretKey(secret, name)))
                        .toList());
    }

    /**
     * Adds the Procfile's release command, and the PORT variable that a built-in build would have put into the image.
     */
    private static ApplicationSpec withDetected(
            ApplicationSpec spec, BuiltImage.Detected detected, AppSettings settings) {
        ApplicationSpec released = withProcfileRelease(spec, detected.releaseCommand());
        boolean decided = settings.unsetEnv().contains(PORT)
                || spec.containers().getFirst().env().stream()
                        .anyMatch(each -> each.name().equals(PORT));
        if (!detected.needsPort() || settings.port() == null || decided) {
            return released;
        }
        int count = spec.containers().getFirst().env().size();
        if (count == ContainerSpec.MAX_ENV) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The application has " + count + " variables, which is the limit, and the deploy has to add PORT.",
                    "remove one variable, or set PORT in the Dockerfile");
        }
        return withVariables(
                released, List.of(EnvVariable.of(PORT, settings.port().toString())));
    }

    /**
     * Makes the release command follow the Procfile. The shell's {@code $0} marks a command as the Procfile's, so
     * that it is removed together with its line, and a command from another source is not.
     *
     * @param line empty where the Procfile has no release line
     */
    private static ApplicationSpec withProcfileRelease(ApplicationSpec spec, String line) {
        Task before = spec.releaseCommand();
        boolean fromProcfile = before != null
                && before.command().size() == 4
                && before.command().getLast().equals(PROCFILE);
        if (line.isEmpty() && !fromProcfile) {
            return spec;
        }
        int timeoutSeconds = before == null ? Task.DEFAULT_TIMEOUT_SECONDS : before.timeoutSeconds();
        return spec.toBuilder()
                .releaseCommand(
                        line.isEmpty() ? null : new Task(List.of("sh", "-c", asTyped(line), PROCFILE), timeoutSeconds))
                .build();
    }

    /** Returns the port for a source build: from the settings, or else from the application's first entrypoint. */
    static Optional<Integer> port(Optional<ApplicationSpec> before, AppSettings settings) {
        return Optional.ofNullable(settings.port())
                .or(() -> settings.variable(PORT)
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
            ContainerSpec container, Optional<ApplicationSpec> before, AppSettings settings) {
        List<Integer> routed = before.stream()
                .flatMap(spec -> spec.entrypoints().stream())
                .map(Entrypoint::port)
                .distinct()
                .toList();
        if (settings.port() == null || routed.size() != 1) {
            return container;
        }
        EnvVariable old = EnvVariable.of(PORT, routed.getFirst().toString());
        EnvVariable moved = EnvVariable.of(PORT, settings.port().toString());
        return container.withEnv(container.env().stream()
                .map(each -> each.equals(old) ? moved : each)
                .toList());
    }

    private static ContainerSpec container(ContainerSpec before, String image, AppSettings settings) {
        return before.withImage(image)
                .withEnv(environment(before.env(), settings))
                .withResources(resources(before.resources(), settings));
    }

    /** Points the entrypoints to a new port, keeping their hosts and paths. Throws if they use several other ports. */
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
                    "change the manifest and deploy it with -f");
        }
        return before.isEmpty()
                ? List.of(Entrypoint.toPort(port))
                : before.stream().map(entrypoint -> entrypoint.withPort(port)).toList();
    }

    /**
     * Declares a new port with a TCP readiness probe, so that no request is routed before the process listens. A
     * readiness probe of another type is kept.
     */
    private static ContainerSpec listening(ContainerSpec container, int port) {
        if (container.ports().stream()
                .anyMatch(declared -> declared.port() == port && declared.protocol() == PortSpec.Protocol.TCP)) {
            return container;
        }
        List<PortSpec> ports = new ArrayList<>(container.ports());
        ports.removeIf(declared -> declared.equals(PortSpec.tcp(declared.port()))); // An earlier --port declared these.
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

    /**
     * Declares a UDP port, which cannot be probed. It removes the TCP probe of an earlier {@code --port}, which would
     * never pass.
     */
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

    private static List<EnvVariable> environment(List<EnvVariable> before, AppSettings settings) {
        Map<String, EnvVariable> merged = new LinkedHashMap<>();
        before.forEach(variable -> merged.put(variable.name(), variable));
        settings.unsetEnv().forEach(merged::remove);
        settings.env().forEach((name, value) -> merged.put(name, EnvVariable.of(name, asTyped(value))));
        return List.copyOf(merged.values());
    }

    /**
     * Escapes the dollar signs that a node would expand, in {@code $$} and {@code $(NAME)}, except for the generated
     * host.
     */
    public static String asTyped(String value) {
        return EXPANDED_DOLLAR.matcher(value).replaceAll("\\$\\$");
    }

    private static @Nullable ComputeResources resources(@Nullable ComputeResources before, AppSettings settings) {
        if (settings.cpu() == null && settings.memory() == null) {
            return before;
        }
        Amounts limits = before == null || before.limits() == null ? new Amounts(null, null) : before.limits();
        return ComputeResources.exactly(
                settings.cpu() == null ? limits.cpu() : new Quantity(settings.cpu()),
                settings.memory() == null ? limits.memory() : new Quantity(settings.memory()));
    }
}
