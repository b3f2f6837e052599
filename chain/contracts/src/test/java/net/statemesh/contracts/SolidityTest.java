// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sources in Solidity: that the room's bytecode is theirs, and that they pass their own tests. */
@Tag("slow")
class SolidityTest {
    private static final Path ROOM = Path.of(System.getProperty("statemesh.root"), "chain/contracts");
    /** Ten times what it takes on a quiet machine; the first run fetches the compiler. */
    private static final Duration LIMIT = Duration.ofMinutes(8);

    @Test
    void bytecodeIsThatOfTheSources(@TempDir Path fresh) throws Exception {
        run(ROOM.resolve("src/main/solidity/compile"), fresh.toString());

        for (String contract : List.of(
                "v1/Faucet.json",
                "v1/Multicall.json",
                "v2/Staking.json",
                "v3/TimeTowers.json",
                "v3/Registry.json",
                "v3/Bonds.json",
                "ZoneDelegation.json")) {
            assertThat(Files.readString(ROOM.resolve("src/main/resources/net/statemesh/contracts")
                            .resolve(contract)))
                    .as("the checked-in bytecode; regenerate it with: ./build contracts")
                    .isEqualTo(Files.readString(fresh.resolve(contract)));
        }
    }

    @Test
    void forgeFindsNoFault() throws Exception {
        run(ROOM.resolve("src/test/solidity/forge"), "test");
    }

    private static void run(Path program, String argument) throws IOException, InterruptedException {
        SystemProgram.Result result = SystemProgram.of(List.of(program.toString(), argument))
                .limit(LIMIT)
                .run();
        assertThat(result.succeeded()).as(result.output()).isTrue();
    }
}
