// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Mounts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedFlagTest {
    private final ApplicationSpec deployed = SharedFlag.apply(
            List.of("media:/media/", "pages:/srv:ro"),
            ApplicationSpec.of(ContainerSpec.of("web", "web:1")).build());

    @Test
    void repeatingAFlagChangesNothing() {
        assertThat(deployed.shared())
                .containsExactly(new Mounts.Shared("media", "/media", false), new Mounts.Shared("pages", "/srv", true));
        assertThat(SharedFlag.apply(List.of("media:/media"), deployed)).isEqualTo(deployed);
    }

    @Test
    void flagReplacesTheMountWithItsNameOrItsPath() {
        assertThat(SharedFlag.apply(List.of("media:/srv"), deployed).shared())
                .containsExactly(new Mounts.Shared("media", "/srv", false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"media", "media:data", "./media:/data", "media:/data:10Gi", "Media:/data"})
    void malformedFlagIsNamed(String text) {
        assertThatThrownBy(() -> SharedFlag.apply(List.of(text), deployed))
                .hasMessageContaining("--shared is '" + text + "'");
    }
}
