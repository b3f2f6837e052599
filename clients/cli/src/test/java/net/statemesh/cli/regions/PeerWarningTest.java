// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.chain.ChainErrors;
import org.junit.jupiter.api.Test;

class PeerWarningTest {
    @Test
    void onlyAnUnregisteredZoneGetsAWarning() {
        assertThat(PeerWarning.unlessRegistered("eu", "eu-2", () -> List.of("eu-2")))
                .isEmpty();
        assertThat(PeerWarning.unlessRegistered("eu", "eu2", () -> List.of("eu-2")))
                .hasValue("Region eu has no zone 'eu2'. To check the name, run: statemesh regions info eu");
    }

    @Test
    void unavailableChainIsNoError() {
        assertThat(PeerWarning.unlessRegistered("eu", "eu-2", () -> {
                            throw new StateMeshException(ChainErrors.NO_CHAIN, "It is down.", "--rpc URL");
                        })
                        .orElseThrow())
                .contains("could not be looked up", "statemesh peers list");
    }
}
