// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PolicyIndexTest {
    private final PolicyIndex index = new PolicyIndex();
    private final AtomicInteger reads = new AtomicInteger();

    @Test
    void aSelectorReadsOnlyTheNamespacesWithItsLabel() {
        for (int i = 0; i < 1000; i++) {
            index.label("project-" + i, counted(Map.of("name", "project-" + i, "managed", "true")));
        }

        assertThat(index.selected(new LabelSelector(List.of(), Map.of("managed", "true", "name", "project-7"))))
                .containsExactly("project-7");
        assertThat(reads).hasValue(2);
    }

    @Test
    void aNamespaceIsNoLongerSelectedByALabelThatItHasLost() {
        index.label("shop", Map.of("tier", "trusted"));
        index.label("shop", Map.of("tier", "other"));
        index.label("gone", Map.of("tier", "trusted"));
        index.label("gone", Map.of());

        assertThat(index.selected(new LabelSelector(List.of(), Map.of("tier", "trusted"))))
                .isEmpty();
        assertThat(index.selected(new LabelSelector(List.of(), Map.of("tier", "other"))))
                .containsExactly("shop");
    }

    private Map<String, String> counted(Map<String, String> labels) {
        return new HashMap<>(labels) {
            @Override
            public String get(Object key) {
                reads.incrementAndGet();
                return super.get(key);
            }
        };
    }
}
