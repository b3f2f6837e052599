// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

class VariableLimitTest {
    @Test
    void refusalSaysThatTheDeployAddsPort() {
        AppSettings settings = AppSettings.builder()
                .port(8080)
                .env(IntStream.range(0, ContainerSpec.MAX_ENV)
                        .boxed()
                        .collect(Collectors.toMap(i -> "V" + i, _ -> "1")))
                .build();
        Optional<BuiltImage.Detected> needsPort = Optional.of(new BuiltImage.Detected(Json.object(), 0, "", true));

        assertThatThrownBy(() -> SpecChange.apply("a", Optional.empty(), "a:1", settings, needsPort, _ -> "unused"))
                .hasMessageContainingAll("1000 variables", "add PORT");
    }
}
