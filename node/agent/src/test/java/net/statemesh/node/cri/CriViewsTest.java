// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import static org.assertj.core.api.Assertions.assertThat;

import net.statemesh.node.cri.wire.RuntimeCondition;
import net.statemesh.node.cri.wire.RuntimeStatus;
import org.junit.jupiter.api.Test;

class CriViewsTest {
    @Test
    void warningsOfContainerd2AreNoComplaint() {
        assertThat(CriViews.complaint(failing("ContainerdHasNoDeprecationWarnings")))
                .isEmpty();
    }

    @Test
    void missingNetworkIsOne() {
        assertThat(CriViews.complaint(failing("NetworkReady"))).contains("NetworkReady: Reason in words");
    }

    private static RuntimeStatus failing(String type) {
        return RuntimeStatus.newBuilder()
                .addConditions(
                        RuntimeCondition.newBuilder().setType("RuntimeReady").setStatus(true))
                .addConditions(RuntimeCondition.newBuilder()
                        .setType(type)
                        .setReason("Reason")
                        .setMessage("in words"))
                .build();
    }
}
