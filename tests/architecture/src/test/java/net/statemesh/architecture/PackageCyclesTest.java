// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PackageCyclesTest {
    @Test
    void findsEveryDependencyOnACycleAndNoOther() {
        Map<String, Set<String>> graph =
                Map.of("a", Set.of("b"), "b", Set.of("c", "leaf"), "c", Set.of("a"), "root", Set.of("a", "leaf"));

        assertThat(PackageCycles.dependencies(graph)).containsExactly("a -> b", "b -> c", "c -> a");
    }

    @Test
    void newCycleAndListedOneThatIsGoneAreBothDifferences() {
        assertThat(PackageCycles.difference(Set.of("kept", "gone"), Set.of("kept", "new")))
                .containsExactly("+new", "-gone");
    }
}
