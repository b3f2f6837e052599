// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IptablesRulesTest {

    @Test
    void portOfTheApiIsFoundInTheZonesOwnRuleAlone() {
        String listed = """
                -A INPUT -s 10.64.0.0/16 -i sm64 -p tcp -m tcp --dport 6441 -m comment --comment statemesh -j ACCEPT
                -A INPUT -s 10.65.0.0/16 -i sm65 -p tcp -m tcp --dport 6440 -m comment --comment statemesh -j ACCEPT
                -A INPUT -s 10.64.0.0/24 -i sm64 -m comment --comment statemesh -j ACCEPT
                -A INPUT -i sm64 -p tcp -m tcp --dport 22 -j ACCEPT
                """;

        assertThat(IptablesRules.apiPorts(listed, 64)).containsExactly("6441");
    }
}
