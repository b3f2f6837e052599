// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The zone's own chain. {@code ./build bench chain-kills} does the same to a network of validators under load. */
abstract class ChainDeath extends ZoneSubject<EmbeddedZone> {
    private static final int DEATHS = 5;
    private static final String SOMEBODY = "0x00000000000000000000000000000000deadbeef";

    ChainDeath(EmbeddedZone zone) {
        super(zone);
    }

    @Test
    void paymentsThatWereFinalOutliveTheValidator() {
        List<JsonNode> payments = new ArrayList<>();
        for (int death = 0; death < DEATHS; death++) {
            payments.add(zone.admin()
                    .statemesh("chain", "send", SOMEBODY, "1wei", "-o", "json")
                    .json());
            zone.kill("validator-1");
            await().until(() -> zone.admin().statemesh("chain", "status").exitCode() == 0);
        }
        for (JsonNode payment : payments) {
            String hash = payment.at("/transaction/hash").asText();
            assertThat(zone.admin().statemesh("chain", "tx", hash, "-o", "json").json())
                    .isEqualTo(payment);
        }
        assertThat(payments)
                .extracting(payment -> payment.at("/receipt/blockHash").asText())
                .doesNotHaveDuplicates();
    }
}
