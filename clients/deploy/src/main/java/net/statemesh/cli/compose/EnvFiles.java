// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;

/**
 * Reads the files of {@code --env-file} for a single application, with the syntax of a compose project's {@code .env}.
 * The shell's variables are not visible, and a plain reference to an unset variable is an error.
 */
public final class EnvFiles {
    private EnvFiles() {}

    /**
     * Later files override earlier ones. Throws with every mistake, and never quotes a value.
     *
     * @param paths absolute
     * @param folder file names in messages are relative to it
     */
    public static Map<String, String> read(List<Path> paths, Path folder, FileTree tree) {
        Findings findings = new Findings(ComposeProject.MAX_CHARS);
        Map<String, Value> read = new Loader(new ProjectFiles(tree, folder, folder, findings))
                .variables(Map.of(), paths, new Place("--env-file", 0, "", folder));
        Map<String, String> variables = new TreeMap<>();
        read.forEach((name, value) -> {
            if (ServiceContainer.checkVariableName(name, value, findings)) {
                variables.put(name, value.text());
            }
        });
        // the only note is about an unset variable, which is most often a part of a password that follows a dollar sign
        List<String> mistakes = findings.list().stream()
                .map(
                        finding -> finding.stops()
                                ? finding.toString()
                                : finding.place()
                                        + ": the value refers to a variable that the file does not set → put a value with a literal $ in single quotes")
                .distinct()
                .toList();
        if (!mistakes.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "Nothing was changed: --env-file cannot be read.",
                    mistakes,
                    List.of("write one NAME=value on each line"));
        }
        return variables;
    }
}
