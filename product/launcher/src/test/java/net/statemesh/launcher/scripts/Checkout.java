// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.scripts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.machine.SystemProgram;

/** A folder with the real scripts of this repository, in which a test can replace programs of the machine. */
final class Checkout {
    static final Path REPOSITORY = Path.of(System.getProperty("statemesh.root"));

    final Path root;
    final Map<String, String> variables = new HashMap<>();

    Checkout(Path folder) throws IOException {
        root = folder.toRealPath();
        for (String file : List.of("statemesh", "build", "pom.xml")) {
            Files.copy(REPOSITORY.resolve(file), root.resolve(file));
        }
        Files.createDirectory(root.resolve("scripts"));
        try (Stream<Path> scripts = Files.list(REPOSITORY.resolve("scripts"))) {
            for (Path script : scripts.toList()) {
                Files.copy(script, root.resolve("scripts").resolve(script.getFileName()));
            }
        }
        variables.put("PATH", root.resolve("bin") + ":" + System.getenv("PATH"));
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.put("STATEMESH_NO_TRAINING", "1");
    }

    /** Writes a shell script. One in {@code bin} hides the machine's program of that name. */
    void program(String name, String body) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Runs a command line in the checkout. The result has both of its output streams. */
    SystemProgram.Result run(String line) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", line).directory(root.toFile());
        builder.environment().clear();
        builder.environment().putAll(variables);
        return SystemProgram.of(builder.redirectErrorStream(true)).run();
    }

    /** Runs a command line after sourcing one of the scripts, as {@code ./build} does. */
    SystemProgram.Result runWith(String script, String line) throws IOException, InterruptedException {
        return run(
                "set -euo pipefail; root=$PWD; say() { echo \"$*\"; }; fail() { say \"$1\"; exit \"${2:-2}\"; }; . scripts/"
                        + script + "; " + line);
    }
}
