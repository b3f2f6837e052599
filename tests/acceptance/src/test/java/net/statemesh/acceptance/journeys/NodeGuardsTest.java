// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("machines")
class NodeGuardsTest {
    @Test
    void guardsOfPullsStorageAndEventsHoldInARunningZone() throws IOException {
        try (Setup setup = Setup.startOrBorrow()) {
            setup.awaitAllElected();
            new NodeGuardsJourney(setup.customer(Capability.ISOLATION)
                            .sibling("guards")
                            .register())
                    .perform();
        }
    }
}
