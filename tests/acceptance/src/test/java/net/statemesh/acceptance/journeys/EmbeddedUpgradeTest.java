// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import org.junit.jupiter.api.Tag;

@Tag("acceptance")
class EmbeddedUpgradeTest extends UpgradeRun {
    EmbeddedUpgradeTest() {
        super(Engine.EMBEDDED);
    }
}
