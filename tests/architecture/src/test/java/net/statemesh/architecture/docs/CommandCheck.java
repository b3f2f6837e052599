// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture.docs;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import net.statemesh.cli.Environment;
import net.statemesh.launcher.Main;
import net.statemesh.launcher.program.Programs;
import net.statemesh.launcher.role.Role;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Parses an example with the product's own parser, and runs nothing. */
final class CommandCheck {
    /** A value that the reader replaces, such as {@code NAME}, {@code HOST:PORT} or {@code $COMMIT}. */
    private static final Pattern PLACEHOLDER = Pattern.compile("[A-Z][A-Z0-9_:/.=-]*|.*[$…].*");

    private static final List<String> ELLIPSES = List.of("…", "...");

    private static final Set<String> COMMANDS =
            parser(List.of()).getSubcommands().keySet();

    /** Building a parser takes milliseconds, and the manual has thousands of pieces of inline code. */
    private static final Map<String, Set<String>> VERBS = new ConcurrentHashMap<>();

    private CommandCheck() {}

    /** The product's parser, in an environment that has no zone. */
    static CommandLine parser(List<String> words) {
        PrintStream discard = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        Environment empty = new Environment(
                Map.of(),
                Path.of("/nonexistent"),
                InputStream.nullInputStream(),
                discard,
                discard,
                false,
                false,
                false);
        return Main.parser(empty, words);
    }

    /** What is wrong with a complete command line. An ellipsis stands for arguments that are left out. */
    static Optional<String> problem(List<String> arguments) {
        return problem(arguments, arguments.stream().noneMatch(ELLIPSES::contains));
    }

    /** What is wrong with a command that a sentence mentions. It may lack arguments and may mark optional ones with brackets. */
    static Optional<String> problemOfMention(List<String> arguments) {
        return problem(
                arguments.stream().map(word -> word.replaceAll("^\\[|]$", "")).toList(), false);
    }

    /** Whether the words begin with a command group and one of its subcommands, such as {@code apps deploy}. */
    static boolean namesSubcommand(List<String> words) {
        return words.size() >= 2
                && COMMANDS.contains(words.getFirst())
                && VERBS.computeIfAbsent(words.getFirst(), CommandCheck::verbsOf)
                        .contains(words.get(1));
    }

    private static Set<String> verbsOf(String group) {
        return parser(List.of(group))
                .getSubcommands()
                .get(group)
                .getSubcommands()
                .keySet();
    }

    private static Optional<String> problem(List<String> arguments, boolean complete) {
        List<String> words = arguments.stream()
                .filter(word -> !ELLIPSES.contains(word))
                .map(word ->
                        word.equals("N") ? "1" : word) // picocli skips an optional parameter that it cannot convert
                .toList();
        Role role = words.size() > 1 && words.getFirst().equals("run") && !words.contains("--")
                ? Programs.roles().get(words.get(1))
                : null;
        if (role != null) {
            return problem(role, words.subList(2, words.size()), complete);
        }
        // alternatives, as in `users add|list|revoke`: each one must parse
        for (int i = 0; i < words.size(); i++) {
            if (!complete && words.get(i).matches("[a-z-]+(\\|[a-z-]+)+")) {
                return problemOfAlternatives(words, i);
            }
        }
        return parse(words, complete);
    }

    private static Optional<String> problemOfAlternatives(List<String> words, int index) {
        return Pattern.compile("\\|")
                .splitAsStream(words.get(index))
                .flatMap(alternative -> {
                    List<String> variant = new ArrayList<>(words);
                    variant.set(index, alternative);
                    return problem(variant, false).stream();
                })
                .findFirst();
    }

    private static Optional<String> problem(Role role, List<String> options, boolean complete) {
        boolean accepted = complete
                ? role.options(options).isPresent()
                : options.stream().filter(word -> word.startsWith("--")).allMatch(role.usage()::contains);
        return accepted ? Optional.empty() : Optional.of("expected " + role.usage());
    }

    private static Optional<String> parse(List<String> words, boolean complete) {
        CommandLine parser = parser(words);
        collectErrors(parser);
        ParseResult result = parser.parseArgs(words.toArray(String[]::new));
        List<String> problems = new ArrayList<>();
        for (ParseResult level = result; level != null; level = level.subcommand()) {
            level.errors().stream()
                    .filter(error -> !isTolerated(error, complete))
                    .forEach(error -> problems.add(String.valueOf(error.getMessage())));
            level.unmatched().forEach(word -> problems.add("unknown argument " + word));
        }
        return problems.stream().findFirst();
    }

    private static void collectErrors(CommandLine command) {
        command.getCommandSpec().parser().collectErrors(true);
        command.getSubcommands().values().forEach(CommandCheck::collectErrors);
    }

    private static boolean isTolerated(Exception error, boolean complete) {
        if (error instanceof MissingParameterException) {
            return !complete;
        }
        return error instanceof ParameterException invalid
                && invalid.getValue() != null
                && PLACEHOLDER.matcher(invalid.getValue()).matches();
    }
}
