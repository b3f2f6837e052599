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
 * @param variables beside those of this process
 * @param mask takes secrets out of what git says
 */
record Git(Path folder, Map<String, String> variables, UnaryOperator<String> mask) {
    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final int LAST_LINES = 10;
    /** A hook has them, and they would lead git to the repository of the hook. */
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

    /** Gives its output, or fails with {@code sentence} and git's last lines. */
    String run(String sentence, List<String> next, String... arguments) {
        SystemProgram.Result result = attempt(arguments);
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
