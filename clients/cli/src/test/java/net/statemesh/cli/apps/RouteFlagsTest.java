// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.RulesJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class RouteFlagsTest {
    private ApplicationSpec spec = ApplicationSpec.of(ContainerSpec.of("web", "web:1"))
            .entrypoints(List.of(Entrypoint.toPort(80)))
            .build();

    private @Nullable RouteRules deploy(String... words) {
        spec = CommandLine.populateCommand(new RouteFlags(), words).change(spec);
        return spec.entrypoints().getFirst().rules();
    }

    @Test
    void ruleJoinsTheOthersAndGoesWithAnEmptyValue() {
        deploy("--rule=limits.perSecond=5");

        assertThat(deploy("--rule=requestHeaders.set.X-A.b=c=d", "--rule=compress=true"))
                .isEqualTo(RulesJson.read(
                        "{limits: {perSecond: 5}, requestHeaders: {set: {'X-A.b': 'c=d'}}, compress: true}"));
        assertThat(deploy("--rule=limits.perSecond=", "--rule=requestHeaders=", "--rule=compress="))
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void listIsReadFromAFileAsWindowsSavesIt(String encoding, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("offices.txt"),
                "\uFEFF192.0.2.0/24\r\n# Oslo\r\n\r\n2001:db8::/32 \r\n",
                Charset.forName(encoding));

        assertThat(deploy("--rule=allowFrom=@" + file))
                .isEqualTo(deploy("--rule=allowFrom=[192.0.2.0/24, 2001:db8::/32]"));
    }

    @ParameterizedTest
    @CsvSource({"limits.perSecnd=5, perSecnd", "limits.perSecond=many, perSecond", "compress=perhaps, compress"})
    void whatIsNoRuleIsNamed(String rule, String named) {
        assertThatThrownBy(() -> deploy("--rule=" + rule)).hasMessageContaining(named);
    }

    @ParameterizedTest
    @ValueSource(strings = {"basicAuth", "allowFrom", "clientAuthority"})
    void emptyFileDoesNotRemoveAGuard(String rule, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("secret"), " \n");

        assertThatThrownBy(() -> deploy("--rule=" + rule + "=@" + file)).hasMessageContaining("has no entries");
    }

    @Test
    void emptyListDoesNotRemoveAGuard() {
        assertThatThrownBy(() -> deploy("--rule=allowFrom=[]")).hasMessageContaining("has no entries");
    }
}
