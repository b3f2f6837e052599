// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Expected values are what {@code docker compose config} 5.5 prints. */
class VariablesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $SET/${SET}x            | v/vx
            ${NONE:-d} ${EMPTY:-d}  | d d
            ${NONE-d}.${EMPTY-d}.   | d..
            ${SET:+r}.${EMPTY:+r}.  | r..
            ${NONE:-${NO:-d}e}f     | def
            ${NONE:-a}b}            | ab}
            ${NONE:-{a}}            | {a}
            ${NONE:-$$}             | $
            $$SET $$$SET            | $SET $v
            $ $1 a$                 | $ $1 a$
            ${DOLLAR}               | $SET
            ${SET:?} ${EMPTY?}.     | v .
            """)
    void valuesAreInterpolated(String written, String meant) {
        assertThat(interpolated(written)).isEqualTo(meant);
    }

    /** containers/podman-compose#814 */
    @Test
    void aVariableThatIsSetButEmptyIsReplaced() {
        assertThat(interpolated("${EMPTY+replaced}")).isEqualTo("replaced");
    }

    /** kubernetes/kompose#1314 */
    @Test
    void defaultsMayBeEmptyOrBeginWithAColon() {
        assertThat(interpolated("${NONE:-}|${NONE:-::1}")).isEqualTo("|::1");
    }

    @Test
    void whatCannotBeInterpolatedIsNamedWithItsLine() {
        assertThat(ProjectFolder.ofWeb("user: ${WHO:?say who}\nhostname: ${a b}\nworking_dir: ${OPEN")
                        .stops())
                .satisfiesExactly(
                        first -> assertThat(first)
                                .startsWith(
                                        "compose.yaml:4: services.web.user: the variable WHO needs a value (say who)"),
                        second -> assertThat(second)
                                .startsWith(
                                        "compose.yaml:5: services.web.hostname: '${' does not begin a valid variable"),
                        third -> assertThat(third).startsWith("compose.yaml:6: "));
        assertThat(ProjectFolder.ofWeb("command: echo $HOME").notes())
                .singleElement()
                .asString()
                .contains("HOME is not set", "$$HOME");
    }

    @Test
    void filesOfVariablesAreReadAsComposeReadsThem() {
        Map<String, String> read = ProjectFolder.ofWeb("env_file: vars")
                .shell("SH", "shell")
                .file("vars", """
                # a comment
                A=plain # another
                B="\\"x\\" \\n \\$A $A \\\\ \\x41 \\0101"
                C='$A \\n \\' x'
                export D = spaced value\s
                E=a#b
                F=
                UNSET
                H="two
                lines"
                J: yaml style
                K=a\\nb
                M= #x
                SH=file
                P=$SH
                Q="a" R=b
                WINDOWS=line\r
                """)
                .environment();
        assertThat(read)
                .containsOnly(
                        entry("A", "plain"),
                        entry("B", "\"x\" \n $A plain \\ \\x41 A"),
                        entry("C", "$A \\n ' x"),
                        entry("D", "spaced value"),
                        entry("E", "a#b"),
                        entry("F", ""),
                        entry("H", "two\nlines"),
                        entry("J", "yaml style"),
                        entry("K", "a\\nb"),
                        entry("M", "#x"),
                        entry("SH", "file"),
                        entry("P", "shell"),
                        entry("Q", "a"),
                        entry("R", "b"),
                        entry("WINDOWS", "line"));
    }

    /** containers/podman-compose#718, #1011 */
    @Test
    void dotEnvIsInterpolatedAndGivesValuesToBareNames() {
        ProjectFolder folder = ProjectFolder.ofWeb("environment: [GREETING, NOWHERE, WHO]")
                .shell("WHO", "shell")
                .file(".env", "WHO=file\nWORD=hello\nGREETING=\"${NONE:-$WORD} $WHO\"");
        assertThat(folder.environment()).containsOnly(entry("GREETING", "hello shell"), entry("WHO", "shell"));
    }

    @Test
    void environmentCountsBeforeFilesAndLaterFilesBeforeEarlierOnes() {
        ProjectFolder folder =
                ProjectFolder.ofWeb("""
                environment: {A: own, D: }
                env_file: [one, {path: none, required: false}, {path: two, format: raw}]
                """).file("one", "A=1\nB=1\nC=1\nD=1").file("two", "B=\"$raw\" #x");
        assertThat(folder.environment()).containsOnly(entry("A", "own"), entry("B", "\"$raw\" #x"), entry("C", "1"));
    }

    @Test
    void aMalformedLineIsNamedButNotQuoted() {
        assertThat(ProjectFolder.ofWeb("")
                        .file(".env", "A=1\nmy password!\nB=\"hunter2\n")
                        .stops())
                .satisfiesExactly(
                        first -> assertThat(first).startsWith(".env:2: ").doesNotContain("password"),
                        second -> assertThat(second)
                                .startsWith(".env:3: B: its quote is never closed")
                                .doesNotContain("hunter2"));
    }

    @Test
    void filesThatWindowsSavedAreRead() {
        assertThat(ProjectFolder.ofWeb("environment: [A]")
                        .file(".env", "\uFEFFA=ü\r\n".getBytes(StandardCharsets.UTF_16LE))
                        .environment())
                .containsOnly(entry("A", "ü"));
    }

    @Test
    void linesMayEndWithACarriageReturnAlone() {
        assertThat(ProjectFolder.ofWeb("env_file: vars")
                        .file("vars", "# mine\rA=1\rB=2\r")
                        .environment())
                .containsOnly(entry("A", "1"), entry("B", "2"));
    }

    @Test
    void wordsAreThoseOfComposesYaml() {
        assertThat(ProjectFolder.ofWeb(
                                "environment: {A: yes, B: 010, C: 1.10, D: True, E: 0x1F, F: 12:30, G: '010', H: !!str 010}")
                        .environment()
                        .values())
                .containsExactly("yes", "8", "1.1", "true", "31", "12:30", "010", "010");
        assertThat(ProjectFolder.ofWeb("environment: {VERSION: 1.10}").notes())
                .singleElement()
                .asString()
                .contains("put it in quotes");
    }

    @Test
    void variablesThatDoubleEachOtherAreBounded() {
        assertThat(ProjectFolder.ofWeb("")
                        .file(".env", "A=xxxxxxxx\n" + "A=$A$A.\n".repeat(40))
                        .stops())
                .anyMatch(stop -> stop.contains("more than 1048576 characters"));
    }

    private static String interpolated(String text) {
        return ProjectFolder.ofWeb("environment: {IT: '" + text + "'}")
                .shell("SET", "v")
                .shell("EMPTY", "")
                .shell("DOLLAR", "$SET")
                .environment()
                .get("IT");
    }
}
