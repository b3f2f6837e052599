// SPDX-License-Identifier: Apache-2.0
package net.statemesh.chain.clients;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.validator.genesis.DevNetwork;

/** Anvil as people start it, which makes a block of each transaction at once. */
final class AnvilProgram implements AutoCloseable {
    private static final Pattern LISTENING = Pattern.compile("Listening on 127\\.0\\.0\\.1:(\\d+)");

    private final Process process;
    private final int port;

    AnvilProgram() throws IOException, InterruptedException {
        this(DevNetwork.CHAIN_ID);
    }

    AnvilProgram(long chainId) throws IOException, InterruptedException {
        process = new ProcessBuilder(
                        NpmPackages.foundry("anvil").toString(),
                        "--port=0",
                        "--hardfork=osaka",
                        "--balance=1000000",
                        "--chain-id=" + chainId)
                .redirectErrorStream(true)
                .start();
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        StringBuilder said = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            Matcher listening = LISTENING.matcher(line);
            if (listening.find()) {
                port = Integer.parseInt(listening.group(1));
                Thread.ofVirtual().start(() -> drain(output));
                return;
            }
            said.append(line).append('\n');
        }
        throw new IOException("anvil has ended before it listened; it said:\n" + said);
    }

    /** So that anvil never waits for its reader. */
    private static void drain(BufferedReader output) {
        try (output) {
            output.lines().forEach(line -> {});
        } catch (IOException | java.io.UncheckedIOException e) {
            // it has ended
        }
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        process.destroy();
    }
}
