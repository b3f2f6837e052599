// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.machine.SystemProgram;

/** Commands as a user types them: the product is used from outside only. */
public final class Shell {
    /** Lets a command wait for a pod that gets little CPU time, because other tests keep the machine busy. */
    public static final String LONG_TIMEOUT = "--timeout=14m";

    /** More than any command waits by itself: what it says then is what a failing test has to show. */
    private static final Duration LIMIT = Duration.ofMinutes(15);
    /** Logs are read whole. */
    private static final int MAX_OUTPUT_BYTES = 1 << 26;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<String, String> environment = new HashMap<>();
    private Duration limit = LIMIT;

    /** What a command printed, and how it ended. */
    public record Result(int exitCode, String out, String err) {
        /** For the message of a failing assertion. */
        public String all() {
            return "exit " + exitCode + "\n" + out + "\n" + err;
        }

        /** What it printed; fails unless it succeeded. */
        public String succeeded() {
            assertThat(exitCode).as(all()).isZero();
            return out;
        }

        /** What it printed, as JSON; fails unless it succeeded. */
        public JsonNode json() {
            return Shell.json(succeeded());
        }
    }

    public static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new AssertionError("not JSON: " + text, e);
        }
    }

    public static JsonNode json(Path file) {
        return json(contentOf(file.toFile(), StandardCharsets.UTF_8));
    }

    Shell limitedTo(Duration time) {
        limit = time;
        return this;
    }

    public Shell with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** The launcher of this repository. */
    public static String statemesh() {
        return Path.of(System.getProperty("statemesh.root", "."), "statemesh").toString();
    }

    /** Returns the {@code statemesh} script in a packaged checkout of the release that {@code tests/suites.txt} names. */
    public static Path release() {
        String program = System.getProperty("statemesh.release");
        assertThat(program)
                .as("the property statemesh.release, which ./build sets")
                .isNotNull();
        return Path.of(program);
    }

    public Result run(String... command) {
        return run(List.of(command));
    }

    public Result run(List<String> command) {
        try {
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")));
            builder.environment().put("STATEMESH_NO_BUILD", "1");
            builder.environment().putAll(environment);
            SystemProgram.Result ended = SystemProgram.of(builder)
                    .limit(limit)
                    .keep(MAX_OUTPUT_BYTES)
                    .run();
            Result result = new Result(ended.exitCode(), ended.output(), ended.errors());
            assertThat(ended.late())
                    .as("%s did not end: %s", command, result.all())
                    .isFalse();
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted in " + command, e);
        }
    }
}
