// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import net.statemesh.machine.SystemProgram;

/** An image of buildah's storage, started as it says itself, in this machine's network. */
final class RunningImage implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final String container;
    private final int port;
    private final Path log;
    private final Process process;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    RunningImage(String image, int port, Path log) throws Exception {
        this.port = port;
        this.log = log;
        JsonNode config = new ObjectMapper()
                .readTree(buildah("inspect", "--type", "image", image))
                .at("/OCIv1/config");
        container = buildah("from", "--quiet", "--pull-never", image);
        List<String> command = new ArrayList<>(List.of("buildah", "run", "--network=host", container, "--"));
        Stream.of("Entrypoint", "Cmd").forEach(part -> config.path(part).forEach(word -> command.add(word.asText())));
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Status and body, once it answers. */
    String get(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .build();
        return await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> {
                            if (!process.isAlive()) {
                                return "ended: " + Files.readString(log);
                            }
                            HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
                            return answer.statusCode() + " " + answer.body().strip();
                        },
                        Objects::nonNull);
    }

    /** What a command says in it. */
    String run(String command) throws Exception {
        return buildah("run", "--network=host", container, "--", "sh", "-c", command);
    }

    /** Asks its first process to end, as a node does; gives all that it has said. */
    String stop() throws Exception {
        process.descendants()
                .filter(each -> each.info()
                        .arguments()
                        .filter(words -> words.length > 1 && words[1].startsWith("trap "))
                        .isPresent())
                .forEach(ProcessHandle::destroy);
        assertThat(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .as("it ends when it is asked to")
                .isTrue();
        return Files.readString(log);
    }

    @Override
    public void close() throws IOException {
        http.close();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroy();
        process.onExit().join();
        try {
            buildah("rm", container);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static String buildah(String... arguments) throws IOException, InterruptedException {
        SystemProgram.Result result = SystemProgram.of(
                        new ProcessBuilder(Stream.concat(Stream.of("buildah"), Stream.of(arguments))
                                .toList()))
                .limit(LIMIT)
                .run();
        assertThat(result.exitCode()).as(result.output() + result.errors()).isZero();
        return result.output().strip();
    }
}
