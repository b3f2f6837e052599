// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("machines")
class SuspensionTest {
    @Test
    void suspensionStopsAProjectUntilItIsLifted() throws IOException, InterruptedException {
        try (Setup setup = Setup.startOrBorrow()) {
            setup.awaitAllElected();
            new SuspensionJourney(setup.customer(Capability.ISOLATION)
                            .sibling("suspended")
                            .register())
                    .perform();
        }
    }
}
