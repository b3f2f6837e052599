// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compiling Solidity takes most of a minute, so this is not an everyday test. */
@Tag("acceptance")
class SolidityTest {
    private static final Path ROOT = Path.of(System.getProperty("statemesh.root"));

    @ParameterizedTest
    @CsvSource({"payments,contract,Payments,Stablecoin", "bridge,route,Vault,Minter"})
    void theBytecodeIsThatOfTheSourcesAndPassesForge(
            String name, String folder, String first, String second, @TempDir Path fresh) throws Exception {
        Path module = ROOT.resolve("money/" + name);
        run(module + "/src/main/solidity/compile", fresh.toString());
        for (String contract : List.of(first, second)) {
            assertThat(module.resolve("src/main/resources/net/statemesh", name, folder, contract + ".json"))
                    .as("run ./build contracts")
                    .hasSameTextualContentAs(fresh.resolve(contract + ".json"));
        }
        run("env", "MODULE=money/" + name, ROOT + "/chain/contracts/src/test/solidity/forge", "test");
    }

    @Test
    void eachIncidentsTestFailsWithoutItsGuard() throws Exception {
        run(ROOT + "/money/bridge/src/test/solidity/mutate");
    }

    private static void run(String... command) throws IOException, InterruptedException {
        SystemProgram.Result result =
                SystemProgram.of(List.of(command)).limit(Duration.ofMinutes(15)).run();
        assertThat(result.succeeded()).as(result.output()).isTrue();
    }
}
