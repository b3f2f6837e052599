// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import net.statemesh.cli.Environment;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class PassphraseOptionTest {
    private static final String PASSPHRASE = " seven green herons";

    private final ByteArrayOutputStream warnings = new ByteArrayOutputStream();

    private String chosen(Map<String, String> variables, byte[] input, String... arguments) {
        PassphraseOption option = CommandLine.populateCommand(new PassphraseOption(), arguments);
        return option.chosen(new Environment(
                variables,
                Path.of("/"),
                new ByteArrayInputStream(input),
                System.out,
                new PrintStream(warnings, true, StandardCharsets.UTF_8),
                false,
                false,
                false));
    }

    @Test
    void fileWinsOverTheVariableAndLosesOnlyItsLineEnding() {
        Map<String, String> variables = Map.of(PassphraseOption.VARIABLE, "from the environment");
        byte[] input = ("\uFEFF" + PASSPHRASE + "\r\n").getBytes(StandardCharsets.UTF_8);

        assertThat(chosen(variables, input, "--passphrase-file", "-")).isEqualTo(PASSPHRASE);
        assertThat(chosen(variables, input)).isEqualTo("from the environment");
    }

    @Test
    void fileOfPowerShellIsRead() {
        byte[] input = "\uFEFFseven grüne herons\r\n".getBytes(StandardCharsets.UTF_16LE);

        assertThat(chosen(Map.of(), input, "--passphrase-file", "-")).isEqualTo("seven grüne herons");
        assertThat(warnings.size()).isZero();
    }

    @Test
    void invisibleSpaceStaysPartOfThePassphraseWithAWarning() {
        byte[] input = "seven green herons \n".getBytes(StandardCharsets.UTF_8);

        assertThat(chosen(Map.of(), input, "--passphrase-file", "-")).isEqualTo("seven green herons ");
        assertThat(warnings.toString(StandardCharsets.UTF_8))
                .contains("a space at its start or end")
                .doesNotContain("herons");
    }

    @Test
    void missingShortOrBinaryPassphraseIsRefusedWithoutRepeatingIt() {
        assertThatThrownBy(() -> chosen(Map.of("STATEMESH_BACKUP_PASSPHRASE", PASSPHRASE), new byte[0]))
                .hasMessageContaining("no passphrase was given");
        assertThatThrownBy(() -> chosen(Map.of(PassphraseOption.VARIABLE, "hunter2"), new byte[0]))
                .hasMessageContaining("at least 12")
                .hasMessageNotContaining("hunter2");
        assertThatThrownBy(() -> chosen(Map.of(), new byte[] {(byte) 0xff}, "--passphrase-file", "-"))
                .hasMessageContaining("UTF-8");
    }
}
