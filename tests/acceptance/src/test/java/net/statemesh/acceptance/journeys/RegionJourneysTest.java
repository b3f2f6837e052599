// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import org.junit.jupiter.api.Tag;

/** The journeys in a local region of two zones, with elections, billing and the bridge. */
@Tag("journeys")
class RegionJourneysTest extends JourneyRun {
    RegionJourneysTest() {
        super(Engine.EMBEDDED, "--zones=2", "--bridge");
    }
}
