// SPDX-License-Identifier: Apache-2.0
package net.statemesh.chain.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A project of Hardhat with tests that deploy to the network it is told. */
@Tag("acceptance")
@ExtendWith(Chains.Provider.class)
class HardhatTest {
    @Test
    void testsOfAProjectPassOnOurChain(Chains chains, @TempDir Path folder) throws Exception {
        for (String file : List.of("hardhat.config.js", "package.json", "test/Notebook.js")) {
            Workbench.copy("hardhat/" + file, folder.resolve(file));
        }
        Workbench.copy("contracts/Notebook.sol", folder.resolve("contracts/Notebook.sol"));
        Path modules = NpmPackages.HARDHAT.modules();
        Files.createSymbolicLink(folder.resolve("node_modules"), modules);
        ProcessBuilder builder = new ProcessBuilder(
                        "node", modules.resolve("hardhat/dist/src/cli.js").toString(), "test")
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of("CHAIN_URL", chains.ours.http(), "CHAIN_KEY", Account.HARDHAT.key(), "NO_COLOR", "1"));
        SystemProgram.Result ended = SystemProgram.of(builder).run();
        assertThat(ended.output()).contains("3 passing");
        assertThat(ended.exitCode()).as(ended.output()).isZero();
    }
}
