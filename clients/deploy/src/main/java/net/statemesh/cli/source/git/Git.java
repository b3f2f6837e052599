// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.git;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.source.PlanText;
import net.statemesh.cli.source.SourceErrors;
import net.statemesh.machine.SystemProgram;

/**
 * Runs git in a folder.
 *
 * @param variables additional environment variables
 * @param mask removes secrets from git's error output
 */
record Git(Path folder, Map<String, String> variables, UnaryOperator<String> mask) {
    static final Duration LIMIT = Duration.ofMinutes(15);
    private static final int LAST_LINES = 10;
    /** Inside a git hook, these variables would point git to the hook's repository. */
    private static final List<String> OF_ANOTHER_REPOSITORY = List.of(
            "GIT_DIR",
            "GIT_WORK_TREE",
            "GIT_COMMON_DIR",
            "GIT_INDEX_FILE",
            "GIT_OBJECT_DIRECTORY",
            "GIT_ALTERNATE_OBJECT_DIRECTORIES",
            "GIT_QUARANTINE_PATH");

    Git(Path folder) {
        this(folder, Map.of(), UnaryOperator.identity());
    }

    /** Returns git's output, or throws with {@code sentence} and its last error lines. */
    String run(String sentence, List<String> next, String... arguments) {
        return outputOf(attempt(arguments), sentence, next);
    }

    /** Whether git failed for a reason that other arguments would not change. */
    static boolean isUnreachable(SystemProgram.Result result) {
        return result.late() || result.errors().contains("fatal: unable to access");
    }

    String outputOf(SystemProgram.Result result, String sentence, List<String> next) {
        if (!result.succeeded()) {
            List<String> lines = mask.apply(
                            result.late() ? "it took more than " + LIMIT.toMinutes() + " minutes" : result.errors())
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(PlanText::printable)
                    .toList();
            throw new StateMeshException(
                    SourceErrors.GIT,
                    sentence,
                    lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()),
                    next);
        }
        return result.output().strip();
    }

    SystemProgram.Result attempt(String... arguments) {
        ProcessBuilder process = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(folder.toFile());
        process.environment().keySet().removeAll(OF_ANOTHER_REPOSITORY);
        process.environment().putAll(variables);
        try {
            return SystemProgram.of(process).limit(LIMIT).run();
        } catch (IOException e) {
            throw new StateMeshException(
                    SourceErrors.GIT,
                    "git cannot be started.",
                    List.of(String.valueOf(e.getMessage())),
                    List.of("apt-get install -y --no-install-recommends git"),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StateMeshException(SourceErrors.GIT, "git was interrupted.", List.of(), List.of(), e);
        }
    }
}
