// SPDX-License-Identifier: Apache-2.0
package net.statemesh.chain.clients;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.machine.SystemProgram;

/** A folder with our contracts, compiled, and the clients' programs, which run in it. */
final class Workbench {
    static final JsonMapper JSON = JsonMapper.builder().build();

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final List<String> FILES = List.of(
            "contracts/Notebook.sol",
            "contracts/script/Publish.s.sol",
            "contracts/foundry.toml",
            "contracts/solc.mjs",
            "flow.mjs",
            "viem.mjs",
            "osaka.mjs",
            "system.mjs",
            "multicall.mjs",
            "ethers.mjs",
            "crowd.mjs");

    private final Path folder;

    Workbench() throws IOException, InterruptedException {
        folder = Files.createTempDirectory("chain-clients-workbench");
        for (String file : FILES) {
            copy(file, folder.resolve(file.replace("contracts/", "")));
        }
        Files.createSymbolicLink(
                folder.resolve("node_modules"), NpmPackages.CLIENTS.modules().toAbsolutePath());
        folder.resolve("solc.mjs").toFile().setExecutable(true);
        forge("build");
    }

    /** A file of the room's resources. */
    static void copy(String resource, Path target) throws IOException {
        Files.createDirectories(target.getParent());
        try (InputStream content = Workbench.class.getResourceAsStream(resource)) {
            if (content == null) {
                throw new IOException("there is no resource " + resource);
            }
            Files.copy(content, target);
        }
    }

    private SystemProgram.Result run(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put("NO_COLOR", "1");
        builder.environment().put("FOUNDRY_DISABLE_NIGHTLY_WARNING", "1");
        return SystemProgram.of(builder).limit(LIMIT).run();
    }

    private String output(List<String> command) throws IOException, InterruptedException {
        SystemProgram.Result ended = run(command);
        if (!ended.succeeded()) {
            throw new IOException(String.join(" ", command) + " ended with " + ended.exitCode()
                    + (ended.late() ? ", too late" : "") + ": " + ended.errors() + ended.output());
        }
        return ended.output().strip();
    }

    private static List<String> command(String program, String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(NpmPackages.foundry(program).toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    String forge(String... arguments) throws IOException, InterruptedException {
        List<String> command = command("forge", arguments);
        command.addAll(List.of("--use", "./solc.mjs"));
        return output(command);
    }

    /** What cast prints; an IOException with its words when it fails. */
    String cast(Chain chain, String... arguments) throws IOException, InterruptedException {
        List<String> command = command("cast", arguments);
        command.addAll(List.of("--rpc-url", chain.http()));
        return output(command);
    }

    /** What cast says when it fails. */
    String castError(Chain chain, String... arguments) throws IOException, InterruptedException {
        List<String> command = command("cast", arguments);
        command.addAll(List.of("--rpc-url", chain.http()));
        SystemProgram.Result ended = run(command);
        if (ended.succeeded()) {
            throw new IOException(String.join(" ", command) + " should fail, but says " + ended.output());
        }
        return ended.errors().strip();
    }

    /** What a script of ours prints, with a library against a chain. */
    JsonNode script(String name, Chain chain, Account account) throws IOException, InterruptedException {
        return JSON.readTree(output(List.of("node", name + ".mjs", chain.http(), chain.webSocket(), account.key())));
    }

    /** What the compiler has made of a contract. */
    JsonNode compiled(String contract) throws IOException {
        return JSON.readTree(
                folder.resolve("out/" + contract + ".sol/" + contract + ".json").toFile());
    }

    Path folder() {
        return folder;
    }
}
