// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands of docs/money/bridge.md in a zone of {@code up --bridge}. */
@Tag("acceptance")
@Order(2)
class DevBridgeTest {
    @Test
    void transfersWorkBeforeAndAfterAKill() {
        try (EmbeddedZone zone = new EmbeddedZone()) {
            zone.up("--bridge", "--billing", "--nodes=1", "--no-elections", "--bare");
            Actor user = zone.admin();
            assertThat(user.ok("bridge", "deposit", "100")).contains("deposit-0 is paid");
            assertThat(user.ok("bridge", "deposit", "25", "--billing")).contains("deposit-1 is paid");
            assertThat(user.statemesh("bridge", "withdraw", "126").err()).contains("the vault backs only $125");

            zone.kill("dev-bridge");
            zone.up("--billing", "--bare");

            assertThat(user.ok("bridge", "withdraw", "40")).contains("withdrawal-0 is paid");
            assertThat(user.ok("bridge", "status"))
                    .containsPattern("Locked +\\$85.00\nMinted +\\$85.00")
                    .contains("6 of 6 healthy");
        }
    }
}
