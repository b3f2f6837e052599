// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ./build test --changed} must never leave out a module that a change can break. */
class AffectedModulesTest {
    @Test
    void aModuleAffectsItselfAndEverythingThatDependsOnIt() throws Exception {
        assertThat(affectedBy("zone/dns/src/main/java/Any.java"))
                .contains(
                        "zone/dns",
                        "node/network",
                        "node/agent",
                        "product/host",
                        "product/launcher",
                        "tests/architecture")
                .doesNotContain("chain/evm", "foundation/errors", "storage/block");
    }

    @Test
    void aProductModuleAffectsOnlyThoseAboveIt() throws Exception {
        assertThat(affectedBy("product/components/src/main/java/Any.java"))
                .filteredOn(folder -> folder.startsWith("product/"))
                .containsExactlyInAnyOrder(
                        "product/components", "product/node-join", "product/lifecycle", "product/launcher");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "examples/regions.yaml",
                "docs/internals/adding.md",
                "product/launcher/src/main/product/jvm/cli.args"
            })
    void aFileAffectsAnotherModuleWhoseTestsReadIt(String file) throws Exception {
        assertThat(affectedBy(file)).contains("product/lifecycle").doesNotContain("chain/evm");
    }

    @Test
    void aPageOfTheManualAffectsOnlyTheTestsThatReadIt() throws Exception {
        assertThat(affectedBy("docs/apps/volumes.md", "README.md"))
                .containsExactly("tests/architecture", "tests/acceptance");
    }

    @Test
    void aFileOfTheBuildAffectsEveryModule() throws Exception {
        assertThat(affectedBy("README.md", "pom.xml")).hasSameSizeAs(Rooms.all().values());
    }

    @Test
    void noChangeAffectsNothing() throws Exception {
        assertThat(affectedBy()).isEmpty();
    }

    private static List<String> affectedBy(String... files) throws Exception {
        return BuildScripts.filter("affected_modules", files);
    }
}
