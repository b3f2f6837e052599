// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import org.junit.jupiter.api.Tag;

@Tag("machines")
class KubernetesUpgradeTest extends UpgradeRun {
    KubernetesUpgradeTest() {
        super(Engine.KUBERNETES);
    }
}
