// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("machines")
class ZoneEgressTest {
    @Test
    void serverSeesTheGatewayOrTheFixedAddress() throws IOException, InterruptedException {
        try (Setup setup = Setup.startOrBorrow()) {
            setup.awaitAllElected();
            try (EgressJourney journey = new EgressJourney(
                    setup.customer(Capability.ISOLATION).sibling("out").register())) {
                journey.perform();
            }
        }
    }
}
