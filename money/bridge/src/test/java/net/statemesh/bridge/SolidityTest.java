// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compiling Solidity takes most of a minute, so this is not an everyday test. */
@Tag("acceptance")
class SolidityTest {
    private static final Path ROOT = Path.of(System.getProperty("statemesh.root"));

    @ParameterizedTest
    @CsvSource({"payments,contract,Payments PaymentsV2 Stablecoin", "bridge,route,Vault Minter"})
    void theBytecodeIsThatOfTheSourcesAndPassesForge(String name, String folder, String contracts, @TempDir Path fresh)
            throws Exception {
        Path module = ROOT.resolve("money/" + name);
        run(module + "/src/main/solidity/compile", fresh.toString());
        for (String contract : contracts.split(" ", -1)) {
            assertThat(module.resolve("src/main/resources/net/statemesh", name, folder, contract + ".json"))
                    .as("run ./build contracts")
                    .hasSameTextualContentAs(fresh.resolve(contract + ".json"));
        }
        run("env", "MODULE=money/" + name, ROOT + "/chain/contracts/src/test/solidity/forge", "test");
    }

    @ParameterizedTest
    @CsvSource({"money/bridge,src/main/solidity/Vault", "money/payments,src/main/solidity/v2/PaymentsV2"})
    void aTestFailsWithoutEachGuard(String module, String contract) throws Exception {
        run(ROOT + "/chain/contracts/src/test/solidity/mutate", module, contract);
    }

    private static void run(String... command) throws IOException, InterruptedException {
        SystemProgram.Result result =
                SystemProgram.of(List.of(command)).limit(Duration.ofMinutes(15)).run();
        assertThat(result.succeeded()).as(result.output()).isTrue();
    }
}
