// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NftablesRulesTest {
    /** As `nft -j list chains` prints them. */
    private static final String CHAINS = """
            {"nftables": [{"metainfo": {"json_schema_version": 1}},
            {"chain": {"family": "inet", "table": "filter", "name": "in", "type": "filter", "hook": "input", "policy": "drop"}},
            {"chain": {"family": "inet", "table": "filter", "name": "out", "type": "filter", "hook": "output", "policy": "accept"}},
            {"chain": {"family": "inet", "table": "filter", "name": "called-by-others"}},
            {"chain": {"family": "ip", "table": "nat", "name": "early", "type": "nat", "hook": "input"}},
            {"chain": {"family": "ip", "table": "filter", "name": "INPUT", "type": "filter", "hook": "input"}},
            {"chain": {"family": "inet", "table": "firewalld", "name": "filter_INPUT", "type": "filter", "hook": "input"}}]}
            """;

    @Test
    void chainsOfIptablesAndFirewalldAreLeftToThem() {
        assertThat(NftablesRules.chains(CHAINS))
                .extracting(chain -> chain.path("name").asText())
                .containsExactly("in");
        assertThat(NftablesRules.chains("nft: command not found")).isEmpty();
    }

    @Test
    void rulesOfOtherZonesAndOfTheUserStay() {
        String listed = """
                chain in { # handle 1
                  iifname "sm64" accept comment "statemesh sm64" # handle 7
                  iifname "sm65" accept comment "statemesh sm65" # handle 8
                  tcp dport 22 accept # handle 2
                """;
        assertThat(NftablesRules.handles(listed, 64)).containsExactly("7");
    }
}
