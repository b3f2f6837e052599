// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.source.BuildMethod;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.RegistryLogin;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.build.SourceBuilder;
import net.statemesh.cli.build.ZoneRegistry;
import net.statemesh.cli.build.zone.BuildSize;
import net.statemesh.cli.build.zone.ZoneBuilder;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.local.ClientBuilder;
import net.statemesh.cli.source.SourceKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin for the build flags of {@code deploy}. */
final class BuildFlags {
    private static final String PASSWORD_VARIABLE = "STATEMESH_REGISTRY_PASSWORD";

    @Option(
            names = "--as",
            paramLabel = "KIND",
            description = "Project type, instead of detecting it: ${COMPLETION-CANDIDATES}.")
    @Nullable
    SourceKind kind;

    @Option(
            names = "--dockerfile",
            paramLabel = "FILE",
            description = "Path of the Dockerfile, relative to the folder.")
    @Nullable
    String dockerfile;

    @Option(names = "--target", paramLabel = "STAGE", description = "Dockerfile stage to build.")
    @Nullable
    String target;

    @Option(
            names = "--build-arg",
            paramLabel = "NAME[=VALUE]",
            description = "Build variable. Without a value, it is read from your environment. Repeatable.")
    List<String> arguments = new ArrayList<>();

    @Option(
            names = "--build-command",
            paramLabel = "COMMAND",
            description = "Command that builds the project after its dependencies are installed.")
    @Nullable
    String buildCommand;

    @Option(
            names = "--start-command",
            paramLabel = "COMMAND",
            description = "Command that starts the application. It must listen on $PORT.")
    @Nullable
    String startCommand;

    @Option(names = "--base-image", paramLabel = "REF", description = "Base image that the application runs in.")
    @Nullable
    String baseImage;

    @Option(names = "--build-image", paramLabel = "REF", description = "Image that the project is built in.")
    @Nullable
    String buildImage;

    @Option(
            names = "--pages",
            paramLabel = "DIR",
            description = "Serve this folder of the build output as a static site.")
    @Nullable
    String pages;

    @Option(
            names = "--builder",
            paramLabel = "PLACE",
            description =
                    "Where to build: local, zone, or auto (default), which uses the zone if this machine cannot build.")
    ClientBuilder.Place place = ClientBuilder.Place.AUTO;

    @Option(
            names = "--build-cpu",
            paramLabel = "CORES",
            description = "CPU of a build in the zone (default: 1, or what the quota leaves).")
    @Nullable
    String cpu;

    @Option(
            names = "--build-memory",
            paramLabel = "BYTES",
            description = "Memory of a build in the zone (default: 2Gi, or what the quota leaves).")
    @Nullable
    String memory;

    @Option(
            names = "--registry-login",
            paramLabel = "USER@SERVER",
            description =
                    "Login for a private registry: that of --image, or of the base images of a build in the zone. The password is read from "
                            + PASSWORD_VARIABLE + ".")
    @Nullable
    String registryLogin;

    /**
     * Whether no flag requires source code. It ignores {@code --builder}, {@code --build-cpu} and
     * {@code --build-memory}, which also apply to compose files.
     */
    boolean isEmpty() {
        return arguments.isEmpty()
                && Stream.of(kind, dockerfile, target, buildCommand, startCommand, baseImage, buildImage, pages)
                        .allMatch(Objects::isNull);
    }

    /** Creates a deployer. {@code planIsResult} sends the build plan to standard output. */
    Deployer deployer(Session zone, ApiClient api, String project, boolean planIsResult) {
        return new Deployer(
                api,
                project,
                builder(zone, api),
                Optional.of(zone.firstAnswer()),
                new ConsoleListener(zone.console(), planIsResult));
    }

    SourceBuilder builder(Session zone, ApiClient api) {
        return new ClientBuilder(
                new ZoneRegistry(api),
                zone.environment(),
                place,
                new ZoneBuilder(api, BuildSize.of(cpu, memory), logins(zone), null));
    }

    List<RegistryLogin> logins(Session session) {
        if (registryLogin == null) {
            return List.of();
        }
        String password = session.environment().variables().getOrDefault(PASSWORD_VARIABLE, "");
        int at = registryLogin.lastIndexOf('@');
        if (at < 0 || password.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--registry-login needs USER@SERVER, and the password in " + PASSWORD_VARIABLE + ".",
                    "export " + PASSWORD_VARIABLE + "=TOKEN");
        }
        return List.of(RegistryLogin.of(registryLogin.substring(at + 1), registryLogin.substring(0, at), password));
    }

    BuildMethod method(boolean singlePage) {
        BuildSize _ = BuildSize.of(cpu, memory);
        return new BuildMethod(
                kind == null ? null : kind.toString(),
                dockerfile,
                target,
                buildCommand,
                startCommand,
                baseImage,
                buildImage,
                pages,
                singlePage,
                cpu,
                memory);
    }

    BuildSettings settings(Map<String, String> environment, boolean singlePage) {
        Map<String, String> values = new HashMap<>();
        for (String argument : arguments) {
            String[] parts = argument.split("=", 2);
            String value = parts.length == 2 ? parts[1] : environment.get(argument);
            if (value == null) {
                throw new StateMeshException(
                        CliErrors.USAGE,
                        "--build-arg is '" + argument + "', and your environment has no variable of that name.",
                        "--build-arg " + argument + "=VALUE",
                        "export " + argument + "=VALUE");
            }
            values.put(parts[0], value);
        }
        return new BuildSettings(
                kind, dockerfile, target, values, buildCommand, startCommand, baseImage, buildImage, pages, singlePage);
    }
}
