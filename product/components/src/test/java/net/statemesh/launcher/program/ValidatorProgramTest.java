// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.ChainRecord.ValidatorRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.validator.genesis.ElectionRules;
import net.statemesh.validator.genesis.NetworkFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ValidatorProgramTest {
    @Test
    void genesisIsWrittenOnceAndOnlyForAZoneWithValidators(@TempDir Path root) throws IOException {
        ZoneFolder folder = new ZoneFolder(root);
        Site site = new Site(
                folder,
                new ZoneRecord(
                        "z",
                        "example.test",
                        8443,
                        8080,
                        6440,
                        64,
                        "",
                        new NetworkPlan(64, 1).nodes(),
                        List.of(),
                        false));
        ValidatorProgram.foundIfAbsent(site, ElectionRules.TOLERANT);
        assertThat(root).isEmptyDirectory();

        JsonFile.write(folder.chainJson(), ChainRecord.of(List.of(new ValidatorRecord("validator-1", 1, 2, 3))));
        ValidatorProgram.foundIfAbsent(site, ElectionRules.STRICT);
        ValidatorProgram.foundIfAbsent(site, ElectionRules.TOLERANT);

        assertThat(NetworkFile.read(folder.network())).matches(ElectionRules.STRICT::govern);
    }
}
