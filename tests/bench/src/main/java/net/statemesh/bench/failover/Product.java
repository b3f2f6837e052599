// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.Json;
import net.statemesh.machine.SystemProgram;

/** The packaged product with a home of its own, and programs beside it; the home is gone when it is closed. */
public final class Product implements AutoCloseable {
    static final Path ROOT = Path.of(System.getProperty("statemesh.root", "."));

    private static final Duration LIMIT = Duration.ofHours(1);

    private final Path home;

    public Product() throws IOException {
        home = Files.createTempDirectory("statemesh-failover");
    }

    public Path home() {
        return home;
    }

    /** Of the zone that commands are about. */
    public Path folder() {
        return home.resolve("zone");
    }

    /** Runs a command on this zone; the JSON it prints. */
    public JsonNode statemesh(String... arguments) throws IOException {
        return Json.standard().readTree(text(arguments));
    }

    /** Runs a command on this zone; what it prints. */
    public String text(String... arguments) throws IOException {
        return run(command(arguments));
    }

    /** Runs a command line on this zone, and returns its elapsed time. Its arguments are separated by spaces. */
    double seconds(String line) throws IOException {
        long start = System.nanoTime();
        text(line.split(" ", -1));
        return (System.nanoTime() - start) / 1e9;
    }

    ProcessBuilder command(String... arguments) {
        ProcessBuilder builder = program("statemesh", arguments);
        builder.environment().put("HOME", home.toString());
        builder.environment().put("STATEMESH_DATA", folder().toString());
        return builder;
    }

    /** A program of the sources. */
    static ProcessBuilder program(String path, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(ROOT.resolve(path).toString());
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    /** Waits for its end; what it prints. */
    String run(ProcessBuilder program) throws IOException {
        try {
            SystemProgram.Result ended = SystemProgram.of(program).limit(LIMIT).run();
            if (!ended.succeeded()) {
                throw new IOException(String.join(" ", program.command()) + " ended with " + ended.exitCode() + ": "
                        + ended.output());
            }
            return ended.output().strip();
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    static int awaitEnd(Process process) throws IOException {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted while a command ran");
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> left = Files.walk(home)) {
            for (Path path : left.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
