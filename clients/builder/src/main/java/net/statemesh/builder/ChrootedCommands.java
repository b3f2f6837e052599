// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.builder.rootfs.Account;
import net.statemesh.builder.stage.Commands;
import net.statemesh.cli.build.protocol.BuilderPod;
import net.statemesh.machine.SystemProgram;

/**
 * Runs commands with a folder as their root. Isolation comes from the pod, not from the chroot.
 *
 * @param pipe a path for the named pipe that takes the output
 * @param endLeftovers terminates the processes that a command has left behind
 */
record ChrootedCommands(Path pipe, Runnable endLeftovers) implements Commands {
    private static final int MAX_LINE_BYTES = 4 << 10;
    private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(30);

    @Override
    public int run(Call call, Consumer<String> outputLines) throws IOException {
        try {
            Files.deleteIfExists(pipe);
            // Unlike an anonymous pipe, this one lets every user open /dev/stdout.
            if (!SystemProgram.of(List.of(PodFiles.BUSYBOX, "mkfifo", "-m", "666", pipe.toString()))
                    .run()
                    .succeeded()) {
                throw new IOException("the builder cannot create " + pipe);
            }
            Thread reader = Thread.ofPlatform().daemon().start(() -> readLines(outputLines));
            int exitCode = SystemProgram.of(process(call))
                    .limit(BuilderPod.TIME_LIMIT)
                    .run()
                    .exitCode();
            endLeftovers.run();
            if (!reader.join(OUTPUT_TIMEOUT)) {
                throw new IOException("its output does not end");
            }
            return exitCode;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /**
     * setpriv sets the groups. nsenter enters no namespace, and only sets the root, the working directory and the user.
     */
    private ProcessBuilder process(Call call) {
        Account user = call.user();
        String groups = Stream.concat(Stream.of(user.gid()), user.groups().stream())
                .map(String::valueOf)
                .collect(Collectors.joining(","));
        List<String> command =
                new ArrayList<>(List.of(PodFiles.SETPRIV, "--regid=" + user.gid(), "--groups=" + groups));
        command.addAll(List.of(
                PodFiles.BUSYBOX,
                "nsenter",
                "-r.",
                "-w." + call.folder(),
                "-S",
                String.valueOf(user.uid()),
                "-F",
                "--"));
        command.addAll(call.command());
        // The root is given as the working directory, because /proc/PID/root is inaccessible once the group has
        // changed.
        ProcessBuilder process = new ProcessBuilder(command)
                .directory(call.root().path().toFile())
                .redirectErrorStream(true)
                .redirectOutput(pipe.toFile());
        process.environment().clear();
        process.environment().putAll(call.environment());
        return process;
    }

    /** A carriage return also ends a line, as progress bars use it. */
    private void readLines(Consumer<String> lines) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        Runnable flush = () -> {
            if (line.size() > 0) {
                lines.accept(line.toString(UTF_8).replaceAll("\\e\\[[0-9;?]*[A-Za-z]", ""));
                line.reset();
            }
        };
        try (InputStream output = new BufferedInputStream(new FileInputStream(pipe.toFile()))) {
            for (int next = output.read(); next >= 0; next = output.read()) {
                boolean ends = next == '\n' || next == '\r';
                if (!ends) {
                    line.write(next);
                }
                if (ends || line.size() >= MAX_LINE_BYTES) {
                    flush.run();
                }
            }
        } catch (IOException e) {
            lines.accept("the output cannot be read: " + e.getMessage());
        }
        flush.run();
    }
}
