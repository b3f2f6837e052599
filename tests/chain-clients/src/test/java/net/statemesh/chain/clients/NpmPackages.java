// SPDX-License-Identifier: Apache-2.0
package net.statemesh.chain.clients;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.machine.SystemProgram;

/** Clients from npm, fetched once and kept between runs. Their install scripts do not run. */
enum NpmPackages {
    CLIENTS(
            "chain-clients-2",
            "@foundry-rs/anvil-linux-amd64@1.7.1",
            "@foundry-rs/cast-linux-amd64@1.7.1",
            "@foundry-rs/forge-linux-amd64@1.7.1",
            "viem@2.58.15",
            "ethers@6.18.0",
            "solc@0.8.39"),
    MERKLE("chain-merkle-1", "@openzeppelin/merkle-tree@1.0.8"),
    HARDHAT(
            "chain-hardhat-2",
            "hardhat@3.18.0",
            "@nomicfoundation/hardhat-ethers@4.2.0",
            "@nomicfoundation/hardhat-mocha@4.0.0",
            "@nomicfoundation/hardhat-ethers-chai-matchers@3.0.11",
            "ethers@6.18.0",
            "solc@0.8.39");

    private static final Path CACHE = Path.of(System.getProperty("statemesh.root"), ".build");
    private static final Duration INSTALL_LIMIT = Duration.ofMinutes(5);

    private final String name;
    private final String packages;

    /** The folder's number changes with the packages, so that nobody keeps old ones. */
    NpmPackages(String name, String... packages) {
        this.name = name;
        this.packages = String.join(" ", packages);
    }

    /** The folder {@code node_modules}. */
    synchronized Path modules() throws IOException, InterruptedException {
        Path folder = CACHE.resolve(name);
        Path whole = folder.resolve("whole");
        if (!Files.exists(whole)) {
            Files.createDirectories(folder);
            List<String> command = new ArrayList<>(List.of(
                    "npm",
                    "install",
                    "--ignore-scripts",
                    "--no-save",
                    "--no-audit",
                    "--no-fund",
                    "--prefix",
                    folder.toString()));
            command.addAll(List.of(packages.split(" ", -1)));
            SystemProgram.Result ended =
                    SystemProgram.of(command).limit(INSTALL_LIMIT).run();
            if (!ended.succeeded()) {
                throw new IOException(String.join(" ", command) + " ended with " + ended.exitCode()
                        + (ended.late() ? ", too late" : "") + ": " + ended.output());
            }
            Files.createFile(whole);
        }
        return folder.resolve("node_modules");
    }

    /** A program of foundry. */
    static Path foundry(String name) throws IOException, InterruptedException {
        return CLIENTS.modules().resolve("@foundry-rs/" + name + "-linux-amd64/bin/" + name);
    }
}
