// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Tag;

/** Repeats the promises of {@link EmbeddedZoneTest} on an existing cluster. */
@Tag("kubernetes")
@Tag("soak")
class KubernetesZoneTest extends ZonePromises<KubernetesZone> {
    @Override
    KubernetesZone start() {
        return KubernetesZone.start();
    }
}
