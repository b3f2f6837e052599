// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.EnvVariable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class DeployFlagsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a,b",
                "x=y==",
                "\"quoted\"",
                "'single'",
                " blanks ",
                "two\nlines",
                "{\"json\": [1, 2]}",
                "C:\\new",
                "${HOME}",
                "@file",
                "-v",
                "Zürich"
            })
    void variablesAreTakenAsTheyAreTyped(String value) {
        assertThat(parse("-e", "A=" + value).env).isEqualTo(Map.of("A", value));
        assertThat(parse("--env=A=" + value).env).isEqualTo(Map.of("A", value));
    }

    @Test
    void optionsForVariablesMayBeRepeated() {
        DeployFlags flags = parse("-e", "A=1", "--env", "B=2", "--unset-env", "C", "--unset-env", "D");
        assertThat(flags.env).containsExactly(Map.entry("A", "1"), Map.entry("B", "2"));
        assertThat(flags.unsetEnv).containsExactly("C", "D");
    }

    private static DeployFlags parse(String... arguments) {
        DeployFlags flags = new DeployFlags();
        new CommandLine(flags).setExpandAtFiles(false).parseArgs(arguments);
        return flags;
    }

    @Test
    void aDockerfileBuildGetsPortAndKeepsItInStepWithTheRoute() {
        DeployFlags flags = parse("--port", "3000");
        ApplicationSpec first = FlagSpecs.built(Optional.empty(), flags, "", true);
        assertThat(first.containers().getFirst().env()).containsExactly(EnvVariable.of("PORT", "3000"));
        assertThat(FlagSpecs.apply("a", Optional.of(first), "a:1", parse("--port", "4000"))
                        .containers()
                        .getFirst()
                        .env())
                .containsExactly(EnvVariable.of("PORT", "4000"));

        DeployFlags own = parse("--port", "80", "-e", "PORT=3000");
        assertThat(FlagSpecs.built(Optional.empty(), own, "", true)
                        .containers()
                        .getFirst()
                        .env())
                .containsExactly(EnvVariable.of("PORT", "3000"));
    }
}
