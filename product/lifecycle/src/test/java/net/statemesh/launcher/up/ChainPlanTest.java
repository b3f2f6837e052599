// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import net.statemesh.evm.type.Address;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainPlanTest {
    @TempDir
    Path root;

    private boolean hasElections(OptionalInt validators, Boolean wanted) throws IOException {
        return ChainPlan.hasElections(
                new ZoneFolder(root),
                new UpOptions(
                        "local-1",
                        OptionalInt.empty(),
                        List.of(),
                        OptionalInt.empty(),
                        OptionalInt.empty(),
                        validators,
                        false,
                        false,
                        Optional.ofNullable(wanted)));
    }

    @Test
    void zonesThatStartAtTheSameMomentChooseOtherPorts() throws IOException {
        List<Integer> ports = new ArrayList<>();
        // the last numbers, whose ports no zone on this machine is likely to hold
        for (int network = NetworkPlan.LAST_OCTET - 2; network <= NetworkPlan.LAST_OCTET; network++) {
            ChainPlan.of(Optional.empty(), OptionalInt.of(4), network, List.of())
                    .validators()
                    .forEach(each -> ports.addAll(List.of(each.rpcPort(), each.gossipPort(), each.statusPort())));
        }
        assertThat(ports).hasSize(3 * 4 * 3).doesNotHaveDuplicates();
    }

    @Test
    void newChainElectsUnlessToldOtherwise() throws IOException {
        assertThat(hasElections(OptionalInt.empty(), null)).isTrue();
        assertThat(hasElections(OptionalInt.empty(), false)).isFalse();
        assertThat(hasElections(OptionalInt.of(0), null)).isFalse();
        assertThatThrownBy(() -> hasElections(OptionalInt.of(0), true))
                .hasMessageContaining("--elections needs a chain");
    }

    @Test
    void chainOfVersionOneGoesOnWithout() throws IOException {
        ZoneFolder folder = new ZoneFolder(root);
        Files.writeString(folder.chainJson(), """
                {"rpc": "http://127.0.0.1:8545", "validators": [{"name": "validator-1", "rpcPort": 8545, "gossipPort": 5050, "statusPort": 5051}]}
                """);
        NetworkDescription network = DevNetwork.of("local-1", 1, List.of(Address.ZERO), List.of(Address.ZERO));
        Files.createDirectories(folder.chain());
        Files.writeString(folder.network(), NetworkFile.toJson(network.with(network.rules(), null)));

        assertThat(hasElections(OptionalInt.empty(), null)).isFalse();
        assertThatThrownBy(() -> hasElections(OptionalInt.empty(), true))
                .extracting("evidence")
                .asString()
                .contains("began without them");
    }
}
