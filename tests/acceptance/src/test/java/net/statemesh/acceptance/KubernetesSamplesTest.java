// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** On a real Kubernetes. */
@Tag("kubernetes")
@Isolated("its builds and databases take both processors")
@Tag("soak")
class KubernetesSamplesTest extends Samples<KubernetesZone> {
    @Override
    KubernetesZone startEmpty() {
        return KubernetesZone.start("--storage", "--timeout", "600");
    }
}
