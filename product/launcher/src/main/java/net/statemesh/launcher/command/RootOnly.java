// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.ZoneContext;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.person.Typed;
import net.statemesh.launcher.preflight.Preflight;
import picocli.CommandLine.Model.CommandSpec;

/** Commands that only root can do: they start and end what containers run in, or change what such processes store. */
final class RootOnly {
    private RootOnly() {}

    /** {@link LauncherErrors#NOT_ROOT} with the same command as it has to be typed. */
    static void require(Session session, CommandSpec command) {
        require(session, command, "only root can start and stop containers and network namespaces.");
    }

    /** The same for another reason. */
    static void require(Session session, CommandSpec command, String reason) {
        if (Preflight.isRoot()) {
            return;
        }
        throw new StateMeshException(
                LauncherErrors.NOT_ROOT,
                reason,
                List.of("this process runs as user " + System.getProperty("user.name")),
                List.of(typed(session, command)));
    }

    /** The same command as root is asked for it. */
    static String typed(Session session, CommandSpec command) {
        List<String> words = command.root().commandLine().getParseResult().originalArgs();
        Map<String, String> variables = session.environment().variables();
        return Typed.by(variables).asRoot(line(words, variables));
    }

    /** Sudo passes no variables on, so the zone that one of them names has to be an option. */
    static String line(List<String> words, Map<String, String> variables) {
        String line = words.stream().map(Typed::quoted).collect(Collectors.joining(" "));
        String folder = variables.getOrDefault(ZoneContext.DATA_VARIABLE, "");
        return folder.isEmpty() || words.stream().anyMatch(word -> word.startsWith("--data"))
                ? line
                : line + " --data " + Typed.quoted(folder);
    }
}
