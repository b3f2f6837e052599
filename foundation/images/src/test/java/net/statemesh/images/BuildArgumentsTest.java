// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BuildArgumentsTest {
    @Test
    void valuesStayOutOfTheArgumentList() {
        BuildArguments arguments = BuildArguments.of(Map.of("NPM_TOKEN", "hush"));
        assertThat(arguments.flags()).containsExactly("--build-arg=NPM_TOKEN");
        assertThat(arguments.environment()).isEqualTo(Map.of("NPM_TOKEN", "hush"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PATH", "LD_PRELOAD", "https_proxy", "CONTAINERS_CONF", "BUILDAH_ISOLATION", "TMPDIR"})
    void noArgumentSteersBuildahItself(String name) {
        BuildArguments arguments = BuildArguments.of(Map.of(name, "x"));
        assertThat(arguments.flags()).containsExactly("--build-arg=" + name + "=x");
        assertThat(arguments.environment()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "A=B", "two words", "-x"})
    void refusesWhatIsNoName(String name) {
        assertThatThrownBy(() -> new BuildOptions(Path.of("Dockerfile"), null, Map.of(name, "hush")))
                .hasMessageStartingWith("Build argument '" + name + "'")
                .hasMessageNotContaining("hush");
    }
}
