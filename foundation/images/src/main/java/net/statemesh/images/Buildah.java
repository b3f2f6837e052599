// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.SystemProgram;

/**
 * Runs buildah and waits for it, for at most an hour. Only {@link #run} throws if the command fails; otherwise callers
 * check {@link Run#problem}.
 */
final class Buildah {
    private static final String PROGRAM = "buildah";
    private static final Duration LIMIT = Duration.ofMinutes(60);
    private static final int LAST_LINES = 20;
    private static final Pattern DENIED = Pattern.compile(
            "(?i)denied:|is denied|unauthorized|authentication required|invalid username/password|bad certificate|certificate required");

    static void require() {
        String path = System.getenv().getOrDefault("PATH", "");
        for (String folder : path.split(":", -1)) {
            if (Files.isExecutable(Path.of(folder.isEmpty() ? "." : folder, PROGRAM))) {
                return;
            }
        }
        throw new StateMeshException(
                ImageErrors.PROGRAM_MISSING,
                "The folder has to be built, and buildah, which does that, is not installed.",
                "apt-get install -y --no-install-recommends buildah",
                "--image REF of an image built elsewhere");
    }

    /** Returns the output, or throws with its last lines. */
    List<String> run(String... arguments) throws IOException {
        Run run = attempt(arguments);
        if (run.problem().isEmpty()) {
            return run.lines();
        }
        throw failed(arguments[0], run, List.of("buildah info shows whether buildah's storage works"));
    }

    /**
     * The result of one run.
     *
     * @param problem empty on success
     * @param lines the tail of the output
     */
    record Run(String problem, List<String> lines) {}

    Run attempt(String... arguments) throws IOException {
        return attempt(List.of(arguments), Map.of());
    }

    /** Adds {@code environment} to this process's environment. */
    Run attempt(List<String> arguments, Map<String, String> environment) throws IOException {
        List<String> command = new ArrayList<>(List.of(PROGRAM));
        command.addAll(arguments);
        return start(command, environment);
    }

    /** Runs a command in buildah's user namespace, where it can see buildah's mounts and change container files. */
    Run unshared(String... command) throws IOException {
        // Root needs no namespace and has no subordinate ids, so `unshare` would re-execute itself forever.
        boolean root = Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
        List<String> all = new ArrayList<>(root ? List.of() : List.of(PROGRAM, "unshare"));
        all.addAll(List.of(command));
        return start(all, Map.of());
    }

    private static Run start(List<String> command, Map<String, String> environment) throws IOException {
        ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true);
        process.environment().putAll(environment);
        try {
            SystemProgram.Result ended = SystemProgram.of(process).limit(LIMIT).run();
            // Compilers may print any encoding. Invalid UTF-8 has been replaced.
            return new Run(problem(ended), ended.output().lines().toList());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Run("it was interrupted", List.of());
        }
    }

    private static String problem(SystemProgram.Result ended) {
        if (ended.late()) {
            return "it took more than " + LIMIT.toMinutes() + " minutes";
        }
        return ended.succeeded() ? "" : "exit code " + ended.exitCode();
    }

    /** The image was built, so the cause is the registry or the caller's credentials, not the Dockerfile. */
    static StateMeshException pushFailed(String registry, String repository, Run run) {
        String image = registry + "/" + repository;
        return DENIED.matcher(run.lines().isEmpty() ? "" : run.lines().getLast())
                        .find()
                ? new StateMeshException(
                        ImageErrors.REGISTRY_DENIED,
                        "The image was built, but the registry denied the push to " + image + ".",
                        lastLines(run),
                        RegistryExchange.DENIED_ADVICE)
                : new StateMeshException(
                        ImageErrors.REGISTRY_UNREACHABLE,
                        "The image was built, but the push to " + image + " failed: " + run.problem() + ".",
                        lastLines(run),
                        RegistryExchange.UNREACHABLE_ADVICE);
    }

    private static List<String> lastLines(Run run) {
        return run.lines()
                .subList(
                        Math.max(0, run.lines().size() - LAST_LINES),
                        run.lines().size());
    }

    static StateMeshException failed(String step, Run run, List<String> next) {
        return new StateMeshException(
                ImageErrors.BUILD_FAILED, "buildah " + step + " failed: " + run.problem() + ".", lastLines(run), next);
    }
}
