// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.binding;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeLoadsTest {
    private static Map<String, Quantity> amounts(String cpu, String memory) {
        return Map.of("cpu", new Quantity(cpu), "memory", new Quantity(memory));
    }

    @Test
    void scarcerResourceIsTheLoad() {
        assertThat(NodeLoads.load(amounts("1500000000n", "1048576Ki"), amounts("2", "4Gi")))
                .isEqualTo(0.75);
        assertThat(NodeLoads.load(amounts("0n", "1048576Ki"), amounts("2", "4Gi")))
                .isEqualTo(0.25);
        assertThat(NodeLoads.load(amounts("1", "1Gi"), Map.of())).isZero();
    }
}
