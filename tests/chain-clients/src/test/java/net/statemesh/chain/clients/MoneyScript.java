// SPDX-License-Identifier: Apache-2.0
package net.statemesh.chain.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import net.statemesh.machine.SystemProgram;
import net.statemesh.payments.evm.Json;

/** A Node.js script that can import only viem and OpenZeppelin's Merkle library. */
record MoneyScript(Path file) {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    static MoneyScript install(Path folder, String name) throws IOException, InterruptedException {
        Workbench.copy(name, folder.resolve(name));
        Path modules = Files.createDirectory(folder.resolve("node_modules"));
        Files.createSymbolicLink(
                modules.resolve("viem"),
                NpmPackages.CLIENTS.modules().resolve("viem").toAbsolutePath());
        Files.createSymbolicLink(
                modules.resolve("@openzeppelin"),
                NpmPackages.MERKLE.modules().resolve("@openzeppelin").toAbsolutePath());
        return new MoneyScript(folder.resolve(name));
    }

    /** Passes the document on standard input, together with the chain's URL and a funded key, and returns the output. */
    String run(String rpcUrl, Object document) throws IOException, InterruptedException {
        ObjectNode input = ((ObjectNode) Json.tree(document)).put("rpc", rpcUrl).put("key", Account.VIEM.key());
        SystemProgram.Result result = SystemProgram.of(List.of("node", file.toString()))
                .input(input.toString())
                .limit(LIMIT)
                .run();
        assertThat(result.succeeded())
                .as("%s%s", result.output(), result.errors())
                .isTrue();
        return result.output().strip();
    }
}
