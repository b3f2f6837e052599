// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.completion.Candidates;
import net.statemesh.cli.output.ErrorPage;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs command lines: builds a picocli command tree from the entries of the {@link Menu}. */
public final class Commands {
    /** The semantic version of this build. */
    public static final String VERSION = "0.1.0";

    private static final int WIDTH = UsageMessageSpec.DEFAULT_USAGE_WIDTH + 20;

    private Commands() {}

    /** Returns all commands of this module, for help and completion. */
    public static CommandLine root() {
        return root(Environment.ofProcess(), List.of());
    }

    /** Returns all commands of this module and {@code more}, with only their names and summaries. */
    public static CommandLine root(Environment environment, List<CommandEntry> more) {
        return tree(environment, Menu.with(more), UnaryOperator.identity(), List.of());
    }

    /** The parser for a command line with these words. Only the commands that {@code words} name have their options. */
    public static CommandLine parser(Environment environment, List<CommandEntry> more, List<String> words) {
        return tree(environment, Menu.with(more), UnaryOperator.identity(), words);
    }

    /**
     * Runs one command line and returns its exit code: 0 success, 1 user error, 2 platform error, 3 timeout, 4 not
     * authorised. Commands such as {@code exec} return a remote command's code instead.
     *
     * @param more the commands of other modules
     */
    public static int run(Environment environment, List<CommandEntry> more, String... arguments) {
        return run(environment, more, UnaryOperator.identity(), arguments);
    }

    /**
     * Runs one command line. {@code advice} rewrites the next steps of errors, for example to {@code sudo ./statemesh
     * up}.
     */
    public static int run(
            Environment environment, List<CommandEntry> more, UnaryOperator<String> advice, String... arguments) {
        List<String> words = Arrays.asList(arguments);
        int code = 0;
        if (!words.isEmpty() && words.getFirst().equals(Candidates.COMMAND)) {
            complete(environment, Menu.with(more), words.subList(1, words.size()));
        } else if (words.isEmpty()) {
            tree(environment, Menu.with(more), advice, words).usage(environment.err());
            code = CliErrors.USAGE.kind().exitCode();
        } else {
            code = tree(environment, Menu.with(more), advice, words).execute(arguments);
        }
        environment.out().flush();
        environment.err().flush();
        return code;
    }

    private static void complete(Environment environment, List<CommandEntry> entries, List<String> words) {
        Session session = new Session(environment, new GlobalOptions());
        try {
            new Candidates(
                            tree(environment, entries, UnaryOperator.identity(), words),
                            session.context().project().value(),
                            session::api)
                    .of(words)
                    .forEach(environment.out()::println);
        } catch (StateMeshException e) {
            environment.err().print(ErrorPage.text(e, false)); // Completion scripts discard this.
        }
    }

    /** Builds the command tree. Only the commands that {@code words} name are instantiated. */
    private static CommandLine tree(
            Environment environment, List<CommandEntry> entries, UnaryOperator<String> advice, List<String> words) {
        Root root = new Root();
        CommandLine line = new CommandLine(root);
        Session session = new Session(environment, root.options);
        for (CommandEntry entry : entries) {
            line.addSubcommand(entry.name(), of(entry, session, words));
        }
        RootHelp.install(line.getCommandSpec().usageMessage());
        line.setOut(new PrintWriter(environment.out(), true, StandardCharsets.UTF_8));
        line.setErr(new PrintWriter(environment.err(), true, StandardCharsets.UTF_8));
        Failures failures = new Failures(session, advice);
        line.setParameterExceptionHandler(failures);
        line.setExecutionExceptionHandler(failures);
        line.setExecutionStrategy(parsed -> {
            refuseUnknownWords(parsed);
            refuseOptionsBeforeVerb(parsed);
            return session.options().showConfig()
                    ? ShowConfig.print(session, parsed)
                    : session.exitCode(new CommandLine.RunLast().execute(parsed));
        });
        line.setExpandAtFiles(false); // Exec arguments and variable values must arrive as typed.
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setUsageHelpWidth(WIDTH);
        line.setColorScheme(CommandLine.Help.defaultColorScheme(
                environment.colours() ? CommandLine.Help.Ansi.ON : CommandLine.Help.Ansi.OFF));
        return line;
    }

    /** Rejects unmatched words. With {@code --help}, picocli accepts them and would print another command's help. */
    private static void refuseUnknownWords(ParseResult parsed) {
        ParseResult last = parsed;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        if (!last.unmatched().isEmpty()) {
            throw new UnmatchedArgumentException(last.commandSpec().commandLine(), last.unmatched());
        }
    }

    /** A verb does not see the options of its noun, so {@code bill -p shop limit 5} would change another project. */
    private static void refuseOptionsBeforeVerb(ParseResult parsed) {
        ParseResult noun = parsed.subcommand();
        if (noun != null && noun.hasSubcommand()) {
            for (CommandLine.Model.OptionSpec option : noun.matchedOptions()) {
                if (!option.inherited() && !option.usageHelp() && !option.versionHelp()) {
                    throw new CommandLine.ParameterException(
                            noun.subcommand().commandSpec().commandLine(),
                            "Put " + option.longestName() + " after '"
                                    + noun.subcommand().commandSpec().name() + "'");
                }
            }
        }
    }

    private static CommandLine of(CommandEntry entry, Session session, List<String> words) {
        if (!words.contains(entry.name())) {
            CommandSpec spec = CommandSpec.create();
            boolean hidden = entry instanceof CommandEntry.Leaf leaf && leaf.shortForm();
            spec.usageMessage().description(entry.summary()).hidden(hidden);
            return new CommandLine(spec);
        }
        CommandLine line = switch (entry) {
            case CommandEntry.Leaf leaf -> new CommandLine(leaf.make().apply(session));
            case CommandEntry.Group group -> {
                CommandLine noun = new CommandLine(
                        group.alone().<Object>map(make -> make.apply(session)).orElseGet(Noun::new));
                group.verbs().forEach(verb -> noun.addSubcommand(verb.name(), of(verb, session, words)));
                yield noun;
            }
        };
        UsageMessageSpec usage = line.getCommandSpec().usageMessage();
        usage.description(Stream.concat(Stream.of(entry.summary()), Arrays.stream(usage.description()))
                .toArray(String[]::new));
        return line;
    }

    @Command(
            name = "statemesh",
            description = "Deploy applications to a StateMesh zone, and operate its nodes and its chain.",
            mixinStandardHelpOptions = true,
            version = "statemesh " + Commands.VERSION,
            synopsisSubcommandLabel = "COMMAND")
    private static final class Root {
        @Mixin
        private final GlobalOptions options = new GlobalOptions();
    }

    /** A noun without a verb. */
    @Command(mixinStandardHelpOptions = true, synopsisSubcommandLabel = "COMMAND")
    private static final class Noun {}
}
