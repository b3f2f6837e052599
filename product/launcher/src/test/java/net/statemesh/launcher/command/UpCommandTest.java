// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import net.statemesh.cli.Environment;
import net.statemesh.launcher.Main;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpCommandTest {
    /** The port is checked last. It keeps a zone from starting if another value is wrongly accepted. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --billing-period=7m                      | divides an hour
            --billing-period=15500ms                 | whole number of seconds
            --alert-delay=9s                         | 10s to 10m
            --election-rules=lax                     | --election-rules
            --election-rules=strict --no-elections   | only for a zone with elections
            --election-rules=tolerant --validators=0 | only for a zone with elections
            --billing-period=15s --alert-delay=10m   | --http-port '0'
            """)
    void invalidSettingChangesNothing(String options, String message, @TempDir Path home) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(output, true, UTF_8);

        int code = Main.command(
                new Environment(Map.of(), home, InputStream.nullInputStream(), both, both, false, false, false),
                ("up --http-port=0 " + options).split(" "));

        assertThat(output.toString(UTF_8)).contains(message);
        assertThat(code).isEqualTo(1);
        assertThat(home).isEmptyDirectory();
    }
}
