// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.statemesh.cli.Environment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the distribution's Redis and redis-cli on a Unix socket. */
class RedisClientTest {
    private record Result(int exitCode, String out, String err) {}

    @TempDir
    Path folder;

    private Process server;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(folder.resolve("password"), "password");
        Path program = Files.createSymbolicLink(folder.resolve("redis-server"), Path.of("/usr/bin/redis-check-rdb"));
        server = new ProcessBuilder(
                        program.toString(), "--port", "0", "--unixsocket", "socket", "--requirepass", "password")
                .directory(folder.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        await().atMost(Duration.ofMinutes(1)).until(() -> run("PING").out().equals("PONG\n"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        server.destroyForcibly().waitFor();
    }

    @Test
    void refusedCommandFails() throws IOException {
        run("SET color green");
        for (String script : List.of(
                "INCR color",
                "NOSUCH",
                "INCR color\nPING",
                "MULTI\nINCR visits\nINCR color\nEXEC",
                "CLIENT LIST nosuch",
                "GET \"color")) {
            assertThat(run(script).exitCode()).as(script).isEqualTo(1);
        }
    }

    @Test
    void refusedCommandFailsInEachFormat() throws IOException {
        for (String options : List.of("--raw", "--csv", "--json", "--no-raw", "-n 1", "--csv -n 1")) {
            String[] arguments = options.split(" ");
            run("SET color \"(error) error:\\\"ERR\\\" ERROR,\\n\"", arguments);
            assertThat(run("GET color\nMGET color color\nINFO", arguments).exitCode())
                    .as(options)
                    .isZero();
            for (String script :
                    List.of("INCR color", "MULTI\nINCR color\nEXEC", "MULTI\nGET color\nINCR color\nEXEC")) {
                assertThat(run(script, arguments))
                        .as("%s with %s", script, options)
                        .isEqualTo(new Result(1, direct(script, arguments), ""));
            }
        }
    }

    @Test
    void failedConnectionFails() throws Exception {
        assertThat(run("PING", "-n", "99").exitCode()).isEqualTo(1);
        stop();

        Result result = run("PING");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err()).contains("Could not connect");
    }

    @Test
    void outputIsThatOfRedisCliAndValuesAreNeverErrors() throws IOException {
        String script = """
                FLUSHALL
                SET binary "\\x00\\xff\\a\\b\\t\\r\\n\\"\\\\,x"
                MSET log "ERR value is not an integer\\n" null NULL error ERROR empty ""
                MGET binary log missing null error empty
                GET log
                DECRBY number 9223372036854775807
                LRANGE missing 0 -1
                SCAN 0 MATCH missing
                XADD stream 1-1 field value
                XRANGE stream - +
                INFO keyspace
                SELECT 1
                GET log
                """;

        assertThat(run(script)).isEqualTo(new Result(0, direct(script), ""));
    }

    @Test
    void commandInTheArgumentsKeepsItsInputAndExitCode() throws IOException {
        assertThat(run("ERR text", "-x", "SET", "color")).isEqualTo(new Result(0, "OK\n", ""));
        assertThat(run("", "GET", "color")).isEqualTo(new Result(0, "ERR text\n\n", ""));
        assertThat(run("", "INCR", "color").exitCode()).isEqualTo(1);
    }

    private Result run(String script, String... arguments) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Environment environment = new Environment(
                Map.of(),
                folder,
                InputStream.nullInputStream(),
                new PrintStream(out, false, ISO_8859_1),
                new PrintStream(err, false, ISO_8859_1),
                false,
                false,
                false);
        int exitCode = RedisClient.runScript(environment, List.of(arguments), (streams, command) -> {
            Process client = client(script, command);
            client.getInputStream().transferTo(streams.out());
            client.getErrorStream().transferTo(streams.err());
            streams.out().flush();
            return client.onExit().join().exitValue();
        });
        return new Result(exitCode, out.toString(ISO_8859_1), err.toString(ISO_8859_1));
    }

    private String direct(String script, String... arguments) throws IOException {
        String command = "REDISCLI_AUTH=password redis-cli " + String.join(" ", arguments);
        return new String(
                client(script, List.of("sh", "-c", command)).getInputStream().readAllBytes(), ISO_8859_1);
    }

    private Process client(String script, List<String> command) throws IOException {
        return new ProcessBuilder(command.stream()
                        .map(word -> word.replace("/tmp/database/", "").replace("redis-cli", "redis-cli -s socket"))
                        .toList())
                .directory(folder.toFile())
                .redirectInput(Files.writeString(folder.resolve("input"), script + "\n")
                        .toFile())
                .start();
    }
}
