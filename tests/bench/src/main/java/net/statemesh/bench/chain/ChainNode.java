// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A node of the chain in a process of its own, which may be killed and started again. */
final class ChainNode implements AutoCloseable {
    final String name;
    private final Path config;
    private NodeJvm jvm;
    private @Nullable Process process;
    private volatile @Nullable RpcClient rpc;

    /** @param config in the node's own folder */
    ChainNode(String name, Path config, NodeJvm jvm) {
        this.name = name;
        this.config = config;
        this.jvm = jvm;
    }

    /** Selects the release for the next start. */
    void install(NodeJvm release) {
        jvm = release;
    }

    Path folder() {
        return config.resolveSibling("");
    }

    /** Starts its process; answers where it listens as soon as it does. */
    URI start() throws IOException {
        Process started = new ProcessBuilder(jvm.command(NodeMain.class, config.toString()))
                .redirectError(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .start();
        process = started;
        String port = started.inputReader(StandardCharsets.UTF_8).readLine();
        if (port == null) {
            throw new IOException(name + " ended before it listened: " + lastWords());
        }
        URI uri = URI.create("http://127.0.0.1:" + port);
        rpc = new RpcClient(uri);
        return uri;
    }

    /** Ends the process as people do, who give it time for what it has to do still. */
    void stop() {
        rpc = null;
        if (process != null) {
            process.destroy();
            process.onExit().join();
        }
    }

    /** Ends the process without a word to it, as {@code kill -9} does. */
    void kill() {
        rpc = null;
        if (process != null) {
            process.destroyForcibly();
        }
    }

    void awaitDeath() {
        if (process != null) {
            process.onExit().join();
        }
    }

    /** Processor time since it was started. */
    Duration cpu() {
        return Optional.ofNullable(process)
                .flatMap(running -> running.info().totalCpuDuration())
                .orElse(Duration.ZERO);
    }

    /** Null while it is down, or not up yet. */
    @Nullable
    RpcClient rpc() {
        return rpc;
    }

    private Path log() {
        return config.resolveSibling("log");
    }

    /** The end of what it has logged. */
    String lastWords() throws IOException {
        List<String> lines = Files.readAllLines(log());
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
    }

    @Override
    public void close() {
        kill();
        awaitDeath();
    }
}
