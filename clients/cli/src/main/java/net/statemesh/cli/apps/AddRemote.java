// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.local.LocalFolder;
import net.statemesh.cli.source.git.PushRemote;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code apps remote} adds a git remote, so that {@code git push statemesh main} deploys. */
@Command(mixinStandardHelpOptions = true)
public final class AddRemote implements Callable<Integer> {
    private final Session session;

    @Option(names = "--name", paramLabel = "NAME", description = "Application name (default: the folder's name).")
    private @Nullable String name;

    @Option(
            names = "--path",
            paramLabel = "DIR",
            description = "Folder of the application in its repository (default: .).")
    private Path path = Path.of(".");

    @Option(names = "--remote", paramLabel = "NAME", description = "Name of the remote (default: statemesh).")
    private String remote = "statemesh";

    @Parameters(paramLabel = "-- FLAG", description = "Deploy flags to use for every push.")
    private List<String> flags = new ArrayList<>();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    public AddRemote(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        String application = name == null ? LocalFolder.of(path).name() : name;
        requireLabel("--name", application);
        requireLabel("--remote", remote);
        if (!Files.isDirectory(path)) {
            throw new StateMeshException(CliErrors.USAGE, "--path is '" + path + "': the accepted value is a folder.");
        }
        List<String> arguments = new ArrayList<>(List.of(application, "--project", project.name(session)));
        arguments.addAll(flags);
        validateDeployFlags(arguments);
        // Pin the zone, because the current one may differ at the time of a push.
        Path zone = session.context().credentialsFolder();
        List<String> command = new ArrayList<>(List.of(program(), "apps", "deploy", "--data", zone.toString()));
        command.addAll(arguments);
        try {
            new PushRemote(path).add(remote, command);
        } catch (IOException e) {
            throw new StateMeshException(
                    CliErrors.LOCAL_FILE, "The remote cannot be written.", List.of(String.valueOf(e)), List.of(), e);
        }
        session.console()
                .done("remote   " + remote + " deploys " + application + " in project " + project.name(session) + " of "
                        + zone);
        session.console().result("git push " + remote + " main");
        return 0;
    }

    /**
     * Validates the deploy flags now instead of at the first push. A push must wait, so that it fails when the deploy
     * does.
     */
    private void validateDeployFlags(List<String> arguments) {
        String problem;
        try {
            CommandLine.ParseResult parsed = new CommandLine(new Deploy(session))
                    .setExpandAtFiles(false)
                    .setCaseInsensitiveEnumValuesAllowed(true)
                    .parseArgs(arguments.toArray(String[]::new));
            problem = Stream.of("--image", "--path", "--git", "--dry-run", "--help", "--version", "--new")
                    .filter(parsed::hasMatchedOption)
                    .findFirst()
                    .or(() -> Optional.of("--no-wait").filter(flags::contains))
                    .map(flag -> flag + " cannot be used with a push")
                    .orElse("");
        } catch (CommandLine.ParameterException e) {
            problem = String.valueOf(e.getMessage());
        }
        if (!problem.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "Only deploy flags are accepted after --.",
                    List.of(problem),
                    List.of("statemesh deploy --help", "--name NAME names the application"));
        }
    }

    /** Returns the command with which the CLI was invoked. */
    private String program() {
        String called = session.environment().variables().getOrDefault("STATEMESH_COMMAND", "statemesh");
        return called.contains("/")
                ? Path.of(called).toAbsolutePath().normalize().toString()
                : called;
    }

    private static void requireLabel(String flag, String value) {
        if (!Hostnames.isDnsLabel(value)) {
            throw new StateMeshException(
                    CliErrors.USAGE, flag + " is '" + value + "': the accepted value is a DNS label (a-z, 0-9 and -).");
        }
    }
}
