// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The CLI parses every command that a page shows. The CLI reference is a page too, so this covers the examples in {@code --help}. */
class CommandsInDocsTest {
    @Test
    void everyCommandInThePagesParses() {
        assertThat(Repository.pages().stream()
                        .flatMap(page -> problems(Repository.read(page)).stream()
                                .map(problem -> Repository.name(page) + ": " + problem)))
                .as("commands that the CLI does not parse")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "    statemesh apps lst",
                "    sudo ./statemesh up --detached",
                "    statemesh node drain",
                "    statemesh apps list -o xml",
                "    statemesh run tower --configuration tower.json",
                "    url=$(./statemesh apps list --all-of-them | head -1)",
                "```sh\nhelm template x | statemesh deploy \\\n  --no-such-flag\n```",
                "```console\n$ statemesh volume list\n```",
                "Run `statemesh node drian`.",
                "Run `apps deploy --replica-count 2`.",
                "Run `statemesh projects list|remove`."
            })
    void wrongCommandsAreFound(String page) {
        assertThat(problems(page)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "    statemesh apps list -o json > apps.json   # --not-a-flag",
                "    statemesh apps rollback NAME --timeout TIME",
                "    statemesh apps scale NAME N",
                "    statemesh run --app shop -- ./manage.py migrate --noinput",
                "    statemesh chain send 0x01 0 --input \"$(cast calldata 'drip(address)' $ME)\" -o json",
                "```text\nstatemesh is the name of the program\n```",
                "Run `statemesh apps info`, or `apps rollback NAME [--to N]`, but not `node server.js`."
            })
    void placeholdersAndMentionsAreAccepted(String page) {
        assertThat(problems(page)).isEmpty();
    }

    private static List<String> problems(String text) {
        Markdown page = new Markdown(text);
        List<String> problems = new ArrayList<>();
        for (String line : page.shellLines()) {
            ShellLine.invocations(line).stream()
                    .flatMap(arguments -> CommandCheck.problem(arguments).stream())
                    .forEach(problem -> problems.add("`" + line + "`: " + problem));
        }
        for (String code : page.inlineCode()) {
            boolean withoutProgram =
                    code.matches("[a-z]+ [a-z].*") && CommandCheck.namesSubcommand(List.of(code.split(" ")));
            ShellLine.invocations(withoutProgram ? "statemesh " + code : code).stream()
                    .flatMap(arguments -> CommandCheck.problemOfMention(arguments).stream())
                    .forEach(problem -> problems.add("`" + code + "`: " + problem));
        }
        return problems;
    }
}
