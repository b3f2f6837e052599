// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator refuses a project, limits the disk and pauses, while the project's application keeps serving. */
@Tag("machines")
class OperatorLimitsTest {
    @Test
    void replicaLeavesEachNodeThatNoLongerAcceptsIt() throws IOException, InterruptedException {
        try (Setup setup = Setup.startOrBorrow()) {
            setup.awaitAllElected();
            try (OperatorLimitsJourney journey = new OperatorLimitsJourney(
                    setup.customer(Capability.ISOLATION).sibling("limits").register())) {
                journey.perform();
            }
        }
    }
}
