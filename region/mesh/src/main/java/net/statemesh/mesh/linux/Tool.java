// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.linux;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.statemesh.machine.SystemProgram;
import net.statemesh.mesh.membership.MeshJson;

/** Runs one of the system's network tools. */
public final class Tool {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_OUTPUT_BYTES = 16 << 20;
    private static final Map<String, String> PACKAGES =
            Map.of("ip", "iproute2", "nft", "nftables", "wg", "wireguard-tools");

    private Tool() {}

    /** Spaces separate the words of {@code command}. */
    public static String run(String command) throws IOException {
        return run(command, "");
    }

    /** A failure quotes only the error stream, because the input and the output may contain private keys. */
    public static String run(String command, String input) throws IOException {
        List<String> words = List.of(command.split(" ", -1));
        String program = words.getFirst();
        SystemProgram.Result result;
        try {
            result = SystemProgram.of(new ProcessBuilder(words))
                    .input(input)
                    .limit(TIMEOUT)
                    .keep(MAX_OUTPUT_BYTES)
                    .run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(program + " was interrupted", e);
        } catch (IOException e) {
            throw new IOException(
                    program + " cannot be started; install the package " + PACKAGES.getOrDefault(program, program), e);
        }
        if (!result.succeeded()) {
            throw new IOException(program + " failed with exit code " + result.exitCode() + ": "
                    + result.errors().strip());
        }
        return result.output();
    }

    public static JsonNode json(String command) throws IOException {
        return MeshJson.read(run(command).getBytes(StandardCharsets.UTF_8), JsonNode.class);
    }

    /** Runs all commands of {@code ip}, and then throws if any failed. */
    public static void ipBatch(List<String> commands) throws IOException {
        if (!commands.isEmpty()) {
            run("ip -force -batch -", String.join("\n", commands) + "\n");
        }
    }
}
