// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("machines")
class AbuseTraceTest {
    @Test
    void theAdministratorAndOnlyTheNodesOperatorTraceAConnection() {
        try (Setup setup = Setup.startOrBorrow()) {
            setup.awaitAllElected();
            new AbuseTraceJourney(setup.customer(Capability.ISOLATION)
                            .sibling("traced")
                            .register())
                    .perform();
        }
    }
}
