// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import org.junit.jupiter.api.Tag;

/** The journeys in a zone on upstream Kubernetes, with a control machine, three enrolled nodes, elections and billing. */
@Tag("journeys")
class KubernetesJourneysTest extends JourneyRun {
    KubernetesJourneysTest() {
        super(Engine.KUBERNETES);
    }
}
