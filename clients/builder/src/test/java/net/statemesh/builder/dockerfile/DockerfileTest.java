// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.dockerfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DockerfileTest {
    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void readsLinesAsEditorsSaveThem(String lineEnd) {
        String text = """
                \uFEFF# syntax=docker/dockerfile:1
                from base as Build
                  RUN --mount=type=cache,target=/c one \\\s
                # a comment inside
                \s
                \ttwo
                COPY <<-"A" <<B /files/
                \t# $kept
                \tA
                B
                """.replace("\n", lineEnd);

        Stage stage = parse(text).plan("build").getFirst();

        assertThat(stage.steps())
                .extracting(Instruction::line, Instruction::arguments)
                .containsExactly(tuple(3, "one \ttwo"), tuple(7, "<<-\"A\" <<B /files/"));
        assertThat(stage.steps().getFirst().flag("mount")).contains("type=cache,target=/c");
        assertThat(stage.steps().getLast().documents())
                .containsExactly(
                        new Instruction.HereDocument("A", "# $kept\n", false),
                        new Instruction.HereDocument("B", "", true));
    }

    @Test
    void escapeDirectiveLeavesBackslashesAlone() {
        Dockerfile dockerfile = parse("# escape=`\nFROM base\nENV A=c:\\ `\n B=`$x");

        assertThat(dockerfile
                        .words(dockerfile.plan(null).getFirst().steps().getFirst(), Map.of())
                        .pairs())
                .isEqualTo(Map.of("A", "c:\\", "B", "$x"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            A=$SET/${SET}x          | a b/a bx
            A="$SET 'q' \\"\\n"     | a b 'q' "\\n
            A='$SET \\'             | $SET \\
            A=\\$SET\\ $            | $SET $
            A=<$UNSET>              | <>
            A=${EMPTY:-${SET}}      | a b
            A=<${EMPTY-x}>          | <>
            A=${UNSET-x}${EMPTY+y}  | xy
            A=<${EMPTY:+x}${SET:+y}>| <y>
            A two  words $SET       | two  words a b
            """)
    void expandsWords(String arguments, String value) {
        assertThat(words("ENV " + arguments).pairs()).isEqualTo(Map.of("A", value));
    }

    @Test
    void plansOnlyTheStagesThatTheTargetNeeds() {
        Dockerfile dockerfile =
                new Dockerfile("""
                ARG FLAVOUR=slim
                FROM a AS tools
                FROM b AS slim
                FROM c-$TARGETARCH AS full
                FROM d AS assets
                FROM $FLAVOUR AS app
                RUN --mount=from=tools,target=/t make
                COPY --from=3 /a /a
                COPY --from=registry.example/image /b /b
                FROM app AS test
                """, Map.of("FLAVOUR", "full", "TYPO", "1", "https_proxy", "p"), "amd64");

        assertThat(dockerfile.plan("app")).extracting(Stage::base).containsExactly("a", "c-amd64", "d", "full");
        assertThat(dockerfile.plan("slim")).extracting(Stage::base).containsExactly("b");
        assertThat(dockerfile.unusedArguments()).containsExactly("TYPO");
        assertThatThrownBy(() -> dockerfile.plan("final")).hasMessageContaining("no such stage");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            `# nothing`                        | has no FROM
            RUN true                           | Line 1 of the Dockerfile comes before the first FROM
            FROM $UNSET                        | Line 1 of the Dockerfile does not name one image
            FROM --platform=linux/s390x a      | another platform
            FROM a;;&& make                    | Line 3 of the Dockerfile is not an instruction
            FROM a;COPY --parents a b          | the option --parents
            FROM a;RUN <<END;true              | here-document that does not end
            FROM a;WORKDIR                     | has no arguments
            """)
    void namesTheLineOfAMistake(String text, String message) {
        assertThatThrownBy(() -> parse(text.replace(';', '\n'))).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"A=\"open", "A=${SET", "A=${SET%b}", "A=${UNSET:?}", "A=1 B", "A"})
    void refusesWordsThatItCannotExpand(String arguments) {
        assertThatThrownBy(() -> words("ENV " + arguments).pairs()).hasMessageContaining("Line 2 of the Dockerfile");
    }

    private static Words words(String instruction) {
        Dockerfile dockerfile = parse("FROM base\n" + instruction);
        return dockerfile.words(dockerfile.plan(null).getFirst().steps().getFirst(), Map.of("SET", "a b", "EMPTY", ""));
    }

    private static Dockerfile parse(String text) {
        return new Dockerfile(text, Map.of(), "amd64");
    }
}
