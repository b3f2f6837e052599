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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ChainGenesisCommandTest {
    private static final String OPTIONS = "--name example --chain-id 47011 --governor @1 --validator @1:@2:1000 ";

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Path file;

    ChainGenesisCommandTest(@TempDir Path folder) {
        file = folder.resolve("network.json");
    }

    /** An at sign and a digit stand for an address. */
    private int genesis(String options) {
        printed.reset();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        return Main.command(
                new Environment(
                        Map.of(), file.getParent(), InputStream.nullInputStream(), out, out, false, false, false),
                ("chain genesis " + file + " " + options.replace("@", "0x" + "a".repeat(39)))
                        .strip()
                        .split(" ", -1));
    }

    private String output() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void createdFileChecksToTheSameGenesisAndIsNeverOverwritten() {
        String options = OPTIONS + "--validator @3:@4:1000 --validator @5:@6:1000 --account @1:50";
        assertThat(genesis(options)).as(this::output).isZero();
        String created = output();
        assertThat(created).contains("protocol version 3", "up to 5.0%", "3 · a single failure can halt the chain");

        assertThat(genesis(options)).isNotZero();
        assertThat(output()).contains("already exists");
        assertThat(genesis("")).isZero();
        assertThat(output()).isEqualTo(created);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--account @1:5 --validator @3:1000 | OWNER:SIGNER:STAKE",
                "--account @1:5 --validator @3:@2:1000 | a SIGNER that no other validator has",
                "--account 0x12:5 | 40 hexadecimal digits",
                "--account @1:5 --account @1:6 | each address once",
                "--account @1:0 | no account could pay"
            })
    void mistakeIsNamedAndWritesNothing(String options, String words) {
        assertThat(genesis(OPTIONS + options)).isNotZero();
        assertThat(output()).contains(words);
        assertThat(file).doesNotExist();
    }
}
