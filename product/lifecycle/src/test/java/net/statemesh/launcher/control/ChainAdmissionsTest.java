// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.client.KeyFile;
import net.statemesh.client.MissingAdmission;
import net.statemesh.evm.type.Address;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.program.ValidatorProgram;
import net.statemesh.machine.FreePorts;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("acceptance")
class ChainAdmissionsTest {
    private static final Address FIRST = Address.ofHex("0x" + "11".repeat(20));
    private static final Address SECOND = Address.ofHex("0x" + "22".repeat(20));

    @Test
    void registryFollowsANodeThatIsReinstalledAndRenamed(@TempDir Path root) throws IOException {
        ZoneFolder folder = new ZoneFolder(root);
        new ValidatorProgram()
                .onControlMachine(TestMachines.established(root, Instant.now()))
                .getFirst()
                .configure();
        Path home = folder.chain().resolve("validator-1");
        List<String> addresses =
                FreePorts.several(2).stream().map(port -> "127.0.0.1:" + port).toList();
        try (ValidatorProcess _ = ValidatorProcess.start(new ValidatorConfig(
                home,
                folder.network(),
                home.resolve("validator.key"),
                addresses.getFirst(),
                null,
                List.of(),
                addresses.getLast(),
                null,
                null,
                0,
                0,
                0))) {
            ChainClient chain = new ChainClient("http://" + addresses.getLast());
            ChainAdmissions admissions =
                    new ChainAdmissions(new ZoneAuthority(chain, KeyFile.read(folder.accountKey()), "z"));

            admissions.apply(Map.of("a", FIRST));
            assertThat(MissingAdmission.of(ChainState.at(chain), "z", "a", FIRST, FIRST))
                    .isEmpty();
            admissions.apply(Map.of("a", SECOND));
            admissions.apply(Map.of("b", SECOND));

            assertThat(MissingAdmission.of(ChainState.at(chain), "z", "a", FIRST, FIRST))
                    .isPresent();
            assertThat(MissingAdmission.of(ChainState.at(chain), "z", "b", SECOND, SECOND))
                    .isEmpty();
        }
    }
}
