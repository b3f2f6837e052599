// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.stage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.builder.dockerfile.Instruction;
import net.statemesh.builder.rootfs.Account;
import net.statemesh.builder.rootfs.Copier;
import net.statemesh.builder.rootfs.RootFolder;
import net.statemesh.cli.operation.DeployListener;

/** Carries out the command of one RUN. */
record RunStep(Instruction instruction, ImageConfig config, Workspace workspace) {
    private static final int LAST_LINES = 10;
    private static final int KILLED = 137;

    /** @param variables the image's environment and the stage's arguments */
    void run(Commands commands, Map<String, String> variables, DeployListener listener) throws IOException {
        RootFolder root = workspace.root();
        Account user = Account.of(config.user(), root);
        Map<String, String> environment = new HashMap<>(variables);
        environment.putIfAbsent("HOME", user.home());
        Path folder = root.resolve(config.absolute("."));
        new Copier(root, null, null).makeFolder(folder);
        List<String> command = new ArrayList<>(command());
        if (command.isEmpty()) {
            throw new IOException("it has no command");
        }
        command.set(0, executable(command.getFirst(), variables.getOrDefault("PATH", "")));
        Deque<String> last = new ArrayDeque<>();
        int exitCode = commands.run(new Commands.Call(root, command, environment, user, root.nameOf(folder)), line -> {
            listener.buildOutput(line);
            last.add(line);
            if (last.size() > LAST_LINES) {
                last.remove();
            }
        });
        if (exitCode != 0) {
            throw instruction.error(
                    "failed with exit code " + exitCode,
                    List.copyOf(last),
                    exitCode == KILLED
                            ? "it probably ran out of memory: --build-memory 4Gi"
                            : "correct the step, and deploy again");
        }
    }

    private List<String> command() throws IOException {
        List<Instruction.HereDocument> documents = instruction.documents();
        if (documents.isEmpty()) {
            return config.command(instruction);
        }
        if (!instruction.arguments().matches("<<\\S+")) {
            // The shell reads the documents itself.
            StringBuilder script = new StringBuilder(instruction.arguments());
            documents.forEach(
                    document -> script.append('\n').append(document.content()).append(document.name()));
            return config.inShell(script.toString());
        }
        String script = documents.getFirst().content();
        if (!script.startsWith("#!")) {
            return config.inShell(script);
        }
        Path file = Files.writeString(Files.createDirectories(workspace.aside()).resolve("script"), script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return List.of(workspace.root().nameOf(file));
    }

    private String executable(String program, String searchPath) throws IOException {
        List<String> candidates = program.contains("/")
                ? List.of(config.absolute(program))
                : Stream.of(searchPath.split(":", -1))
                        .map(folder -> config.absolute(folder) + "/" + program)
                        .toList();
        for (String candidate : candidates) {
            if (Files.isRegularFile(workspace.root().resolve(candidate))) {
                return candidate;
            }
        }
        throw new IOException("the image has no program '" + program + "'");
    }
}
