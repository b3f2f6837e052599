// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.output.OutputOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

class CommandsTest {
    @TempDir
    Path home;

    @Command(mixinStandardHelpOptions = true)
    static final class Break implements Callable<Integer> {
        @Mixin
        OutputOption output;

        @Parameters(paramLabel = "HOW")
        String how;

        @Override
        public Integer call() {
            if (how.equals("defect")) {
                throw new IllegalStateException("index 3");
            }
            throw new StateMeshException(
                    new ErrorCode("SM-TEST-001", ErrorKind.valueOf(how)),
                    "It broke.",
                    List.of("line one", "line two"),
                    List.of("this", "that"));
        }
    }

    private CommandRun run(String... arguments) {
        return CommandRun.of(
                home, Map.of(), List.of(CommandEntry.leaf("break", "Breaks.", session -> new Break())), arguments);
    }

    @Test
    void errorsBecomeAPageAndTheExitCodeOfTheirKind() {
        CommandRun run = run("break", "TIMEOUT");
        assertThat(run.err()).isEqualTo("""
            error SM-TEST-001: It broke.
              line one
              line two
              try: this · that
            """);
        assertThat(run.out()).isEmpty();
        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(run("break", "USER").exitCode()).isEqualTo(1);
        assertThat(run("break", "PLATFORM").exitCode()).isEqualTo(2);
        assertThat(run("break", "NOT_AUTHORISED").exitCode()).isEqualTo(4);
    }

    @Test
    void errorsAreADocumentForPrograms() {
        CommandRun run = run("break", "USER", "-o", "json");
        assertThat(run.out()).isEqualToIgnoringNewLines("""
            {
              "error" : {
                "code" : "SM-TEST-001",
                "message" : "It broke.",
                "evidence" : [ "line one", "line two" ],
                "next" : [ "this", "that" ],
                "exitCode" : 1
              }
            }
            """);
    }

    @Test
    void defectsShowNoStackTraceUnlessAsked() {
        assertThat(run("break", "defect").err()).isEqualTo("""
            error SM-CLI-099: Internal error in StateMesh: IllegalStateException.
              index 3
              try: run the command again with --debug and report the output
            """);
        assertThat(run("break", "defect", "--debug").err()).contains("at net.statemesh.cli.CommandsTest$Break.call");
    }

    @Test
    void unknownCommandNamesTheNearestOne() {
        CommandRun run = run("brake", "x");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .startsWith("error SM-CLI-001: Unmatched arguments")
                .contains("break");
    }

    @Test
    void withoutACommandTheCommandsAreShown() {
        CommandRun nothing = run();
        assertThat(nothing.exitCode()).isEqualTo(1);
        assertThat(nothing.out()).isEmpty();
        assertThat(nothing.err()).startsWith("Usage: statemesh").containsPattern("break +Breaks\\.");
        CommandRun noun = run("projects");
        assertThat(noun.exitCode()).isEqualTo(1);
        assertThat(noun.err()).startsWith("Usage: statemesh projects").containsPattern("use +Make a project");
    }

    @Test
    void helpNamesGroupsAndNotTheShortFormsOfTheirVerbs() {
        String help = run("--help").out();
        assertThat(help).containsPattern("\\n +apps +Deploy").doesNotContainPattern("\\n +scale ");
        assertThat(run("scale", "--help").out())
                .startsWith("Usage: statemesh scale")
                .contains("Set how many replicas");
        assertThat(run("break", "--help").out()).contains("Breaks.");
    }

    @Test
    void helpSortsCommandsIntoTopicsAndLosesNone() {
        assertThat(run("--help").out())
                .containsSubsequence("Applications:\n", "  apps ", "  volumes ", "Nodes and zones:\n", "  node ")
                .containsSubsequence("Other:\n", "  break ", "Examples:\n", "  statemesh deploy ");
        assertThat(run("apps", "--help").out()).contains("Commands:\n").doesNotContain("Other:");
    }

    @Test
    void onlyTheNamedCommandIsMade() {
        CommandEntry other = CommandEntry.leaf("other", "Is another.", session -> {
            throw new AssertionError("made although nobody asked");
        });
        CommandRun run = CommandRun.of(
                home,
                Map.of(),
                List.of(CommandEntry.leaf("break", "Breaks.", session -> new Break()), other),
                "break",
                "USER");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void whatToTryNextIsSaidInTheWordsOfTheMachine() {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Environment environment = new Environment(
                Map.of(),
                home,
                InputStream.nullInputStream(),
                new PrintStream(OutputStream.nullOutputStream()),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                false,
                false);
        Commands.run(
                environment, List.of(), next -> next.replace("statemesh up", "sudo ./statemesh up"), "apps", "list");
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("try: sudo ./statemesh up · statemesh login · --data DIR");
    }

    @Test
    void helpOfWhatDoesNotExistIsAnError() {
        CommandRun run = run("brake", "--help");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).startsWith("error SM-CLI-001").contains("'brake'", "break");
        assertThat(run("apps", "lits", "--help").err())
                .startsWith("error SM-CLI-001")
                .contains("'lits'", "list");
    }

    @Test
    void everyVerbOfAppsWorksWithoutTheNoun() {
        List<String> verbs = Menu.with(List.of()).stream()
                .filter(entry -> entry.name().equals("apps"))
                .flatMap(entry -> ((CommandEntry.Group) entry).verbs().stream())
                .map(CommandEntry::name)
                .toList();
        assertThat(verbs)
                .contains("deploy", "exec", "rollback", "usage")
                .allSatisfy(verb -> assertThat(run(verb, "--help").out()).startsWith("Usage: statemesh " + verb));
    }

    @Test
    void wordsThatStartWithAnAtSignStayAsTheyAre() throws IOException {
        Path file = Files.writeString(home.resolve("words"), "USER");
        assertThat(run("break", "@" + file).err()).doesNotContain("It broke");
    }
}
