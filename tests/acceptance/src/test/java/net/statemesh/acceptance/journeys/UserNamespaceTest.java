// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("machines")
class UserNamespaceTest {
    @Test
    void podsAreIsolatedWhereNodesAllowAndNeverLessThanRequired() throws Exception {
        try (Setup setup = Setup.startOrBorrow()) {
            setup.awaitAllElected();
            new UserNamespaceJourney(setup.customer(Capability.ISOLATION)
                            .sibling("users")
                            .register())
                    .perform();
        }
    }
}
