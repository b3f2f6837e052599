// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.statemesh.api.ZoneSettings;
import net.statemesh.contracts.TowerRules;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.validator.genesis.ElectionRules;
import net.statemesh.validator.genesis.NetworkFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnChainTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
    private static final ControlMember FIRST = new ControlMember("a", 1, "192.0.2.1", "10.32.0.1");
    private static final ControlMember SECOND = new ControlMember("b", 2, "192.0.2.2", "10.32.0.2");

    @Test
    void nodesGetTheValidatorFirstAndFollowersOnlyForTheOwnChain() {
        List<ControlMember> members = List.of(FIRST, SECOND);

        assertThat(OwnChain.urls(zone(SECOND.chainUrl()), members))
                .containsExactly(SECOND.chainUrl(), FIRST.chainUrl());
        assertThat(OwnChain.urls(zone("https://chain.test"), members)).containsExactly("https://chain.test");
        assertThat(OwnChain.urls(zone(""), members)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"TOLERANT, STRICT, 1", "STRICT, TOLERANT, 7"})
    void chainKeepsTheElectionRulesOfItsGenesis(
            ElectionRules first, ElectionRules other, int proofs, @TempDir Path root) throws IOException {
        OwnChain chain = new OwnChain(new ZoneFolder(root));
        chain.requireRules(other);
        chain.foundIfAbsent("z", first, NOW);
        chain.foundIfAbsent("z", other, NOW);

        TowerRules rules = NetworkFile.read(chain.folder().network()).towers().rules();
        assertThat(List.of(rules.runToStayFree(12), rules.proofsToStand(12))).containsOnly(proofs);
        assertThat(chain.canValidate()).isTrue();
        chain.requireRules(first);
        assertThatThrownBy(() -> chain.requireRules(other)).hasMessageContaining("--election-rules '" + other);
    }

    @Test
    void joinNeedsARecentSnapshot(@TempDir Path backup) {
        OwnChain chain = OwnChain.inBackup(backup);
        assertThatThrownBy(() -> chain.requireRecent(NOW, NOW)).hasMessageContaining("no copy of the zone's chain");

        PrivateFile.write(chain.folder().network(), "{}");
        chain.requireRecent(NOW, NOW.plus(Duration.ofHours(12)));
        assertThatThrownBy(() -> chain.requireRecent(NOW, NOW.plus(Duration.ofHours(13))))
                .hasMessageContaining("last 12 hours");
    }

    private static ZoneSettings zone(String chain) {
        return new ZoneSettings("z", "example.test", 443, 80, "", "", chain);
    }
}
