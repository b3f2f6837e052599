// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import net.statemesh.cli.Environment;
import net.statemesh.launcher.Main;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeShieldCommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --ports 0                | --ports is '0'; the accepted value is a port from 1 to 65535
            --ports 443-80           | --ports is '443-80'
            --ports https            | --ports is 'https'
            --ports 1-3000           | --ports is 3000 ports; the accepted value is 2048 at most
            --block example.net      | --block is 'example.net'
            --packets-per-second=-1  | --packets-per-second is -1
            --off --ports 443        | --off is combined with other options
            --counts --off           | --off is combined with other options
            """)
    void badOptionIsNamedBeforeTheInterfaceIsLookedAt(String options, String complaint, @TempDir Path home) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(said, true, StandardCharsets.UTF_8);
        Environment environment =
                new Environment(Map.of(), home, InputStream.nullInputStream(), stream, stream, false, false, false);

        int exitCode = Main.command(environment, ("node shield no-such-link " + options).split(" ", -1));

        assertThat(exitCode).isEqualTo(1);
        assertThat(said.toString(StandardCharsets.UTF_8)).contains(complaint);
    }
}
