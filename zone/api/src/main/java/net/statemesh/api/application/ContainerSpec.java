// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One container of a replica. {@code command} replaces the image's entrypoint, {@code args} its arguments. The API
 * server and {@code ContainerValidation} validate it.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ContainerSpec(
        @Required @Size(min = 1, max = 63) @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
        String name,

        @Required @Size(min = 1, max = 1024) @JsonPropertyDescription("Image reference, as in docker pull.")
        String image,

        @JsonPropertyDescription("Replaces the entrypoint of the image.")
        List<String> command,

        @JsonPropertyDescription("Replaces the arguments of the image.")
        List<String> args,

        @Size(max = MAX_ENV) List<EnvVariable> env,

        @Nullable ComputeResources resources,

        @Size(max = MAX_PORTS) List<PortSpec> ports,

        @Nullable ProbeSpec readinessProbe,

        @Nullable ProbeSpec livenessProbe,

        @Nullable ProbeSpec startupProbe,

        @Size(max = 1024)
        @Pattern("^/")
        @JsonPropertyDescription("Replaces the working directory of the image.")
        @Nullable
        String workingDir,

        @Pattern(USER_PATTERN)
        @JsonPropertyDescription(
                "USER or USER:GROUP to run as, instead of the image's user. Each is a quoted number, or a name from the image's /etc/passwd and /etc/group. Names require the embedded API server.")
        @Nullable
        String user,

        @Pattern("^SIG[A-Z0-9]{2,6}$")
        @JsonPropertyDescription(
                "Signal that stops the container, such as SIGINT, instead of the image's stop signal. Requires the embedded API server.")
        @Nullable
        String stopSignal) {
    /** {@code USER[:GROUP]}, each a number or a name. */
    public static final String USER_PATTERN =
            "^([0-9]{1,9}|[A-Za-z_][-A-Za-z0-9_.]{0,31})(:([0-9]{1,9}|[A-Za-z_][-A-Za-z0-9_.]{0,31}))?$";

    public static final int MAX_ENV = 1000;
    public static final int MAX_PORTS = 100;

    public ContainerSpec {
        command = Absent.list(command);
        args = Absent.list(args);
        env = Absent.list(env);
        ports = Absent.list(ports);
    }

    /** Uses the image's stop signal. */
    public ContainerSpec(
            String name,
            String image,
            List<String> command,
            List<String> args,
            List<EnvVariable> env,
            @Nullable ComputeResources resources,
            List<PortSpec> ports,
            @Nullable ProbeSpec readinessProbe,
            @Nullable ProbeSpec livenessProbe,
            @Nullable ProbeSpec startupProbe,
            @Nullable String workingDir,
            @Nullable String user) {
        this(
                name,
                image,
                command,
                args,
                env,
                resources,
                ports,
                readinessProbe,
                livenessProbe,
                startupProbe,
                workingDir,
                user,
                null);
    }

    /** Uses the image's working directory, user and stop signal. */
    public ContainerSpec(
            String name,
            String image,
            List<String> command,
            List<String> args,
            List<EnvVariable> env,
            @Nullable ComputeResources resources,
            List<PortSpec> ports,
            @Nullable ProbeSpec readinessProbe,
            @Nullable ProbeSpec livenessProbe,
            @Nullable ProbeSpec startupProbe) {
        this(
                name,
                image,
                command,
                args,
                env,
                resources,
                ports,
                readinessProbe,
                livenessProbe,
                startupProbe,
                null,
                null);
    }

    public static ContainerSpec of(String name, String image) {
        return new ContainerSpec(name, image, List.of(), List.of(), List.of(), null, List.of(), null, null, null);
    }

    public ContainerSpec withCommand(List<String> newCommand, List<String> newArgs) {
        return with(copy -> {
            copy.command = newCommand;
            copy.args = newArgs;
        });
    }

    public ContainerSpec withImage(String newImage) {
        return with(copy -> copy.image = newImage);
    }

    public ContainerSpec withProcess(@Nullable String newWorkingDir, @Nullable String newUser) {
        return with(copy -> {
            copy.workingDir = newWorkingDir;
            copy.user = newUser;
        });
    }

    public ContainerSpec withEnv(List<EnvVariable> newEnv) {
        return with(copy -> copy.env = newEnv);
    }

    public ContainerSpec withResources(@Nullable ComputeResources newResources) {
        return with(copy -> copy.resources = newResources);
    }

    public ContainerSpec withPorts(List<PortSpec> newPorts) {
        return with(copy -> copy.ports = newPorts);
    }

    public ContainerSpec withProbes(
            @Nullable ProbeSpec readiness, @Nullable ProbeSpec liveness, @Nullable ProbeSpec startup) {
        return with(copy -> {
            copy.readinessProbe = readiness;
            copy.livenessProbe = liveness;
            copy.startupProbe = startup;
        });
    }

    public ContainerSpec withStopSignal(@Nullable String signal) {
        return with(copy -> copy.stopSignal = signal);
    }

    private ContainerSpec with(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new ContainerSpec(
                name,
                copy.image,
                copy.command,
                copy.args,
                copy.env,
                copy.resources,
                copy.ports,
                copy.readinessProbe,
                copy.livenessProbe,
                copy.startupProbe,
                copy.workingDir,
                copy.user,
                copy.stopSignal);
    }

    private final class Copy {
        private String image = ContainerSpec.this.image;
        private List<String> command = ContainerSpec.this.command;
        private List<String> args = ContainerSpec.this.args;
        private List<EnvVariable> env = ContainerSpec.this.env;
        private @Nullable ComputeResources resources = ContainerSpec.this.resources;
        private List<PortSpec> ports = ContainerSpec.this.ports;
        private @Nullable ProbeSpec readinessProbe = ContainerSpec.this.readinessProbe;
        private @Nullable ProbeSpec livenessProbe = ContainerSpec.this.livenessProbe;
        private @Nullable ProbeSpec startupProbe = ContainerSpec.this.startupProbe;
        private @Nullable String workingDir = ContainerSpec.this.workingDir;
        private @Nullable String user = ContainerSpec.this.user;
        private @Nullable String stopSignal = ContainerSpec.this.stopSignal;
    }
}
