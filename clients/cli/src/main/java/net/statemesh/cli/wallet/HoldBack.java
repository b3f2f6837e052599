// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.chain.ResultCommand;
import net.statemesh.payments.evm.Json;
import picocli.CommandLine.Parameters;

/** {@code settlement hold-back}. */
final class HoldBack extends ResultCommand {
    @Parameters(paramLabel = "HOURS", description = "From 0 to 24. A zone holds nothing back until you set this.")
    private String hours = "";

    HoldBack(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        try (BillingApi billing = PotOptions.billingOf(session)) {
            JsonNode zone = billing.post("/v1/zone/hold-back", Json.object().put("hours", hours));
            return report(zone, "The zone's hold-back is now " + text(zone) + ".");
        }
    }

    /** Describes the hold-back in the zone's summary. */
    static String text(JsonNode zone) {
        long hours = Duration.ofSeconds(zone.path("holdBackSeconds").asLong()).toHours();
        return hours + (hours == 1 ? " hour" : " hours");
    }
}
