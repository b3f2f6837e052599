// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture.docs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.launcher.program.Programs;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders picocli's model of all commands as Markdown. */
final class CliReference {
    /** By topic and name. The order of declaration will not do: for options on methods, it differs between runs of the JVM. */
    private static final Comparator<OptionSpec> OPTION_ORDER = Comparator.comparingInt((OptionSpec option) ->
                    option.group() == null ? Integer.MAX_VALUE : option.group().order())
            .thenComparing(CliReference::topic)
            .thenComparing(OptionSpec::longestName);

    private final StringBuilder page = new StringBuilder();

    private CliReference() {}

    static String generate() {
        return new CliReference().render();
    }

    private String render() {
        CommandSpec root = command(List.of());
        page.append("## Global options\n\n");
        argumentTable("Option", root.options());
        page.append("## Commands\n\n");
        subcommandTable(root, List.of());
        footer(root);
        subcommands(root).forEach(name -> section(List.of(name)));
        page.append("## Zone processes\n\n")
                .append(
                        "Supervisors, systemd units and pods start the components of a zone with these command lines.\n\n")
                .append("```text\n");
        Programs.roles().forEach((name, role) -> page.append("statemesh run %s %s\n".formatted(name, role.usage())));
        return page.append("```\n").toString();
    }

    private void section(List<String> path) {
        CommandSpec command = command(path);
        page.append(path.size() == 1 ? "## " : "### ").append(title(path)).append("\n\n");
        description(command);
        if (!command.subcommands().isEmpty()) {
            subcommandTable(command, path);
            footer(command);
            subcommands(command).forEach(name -> section(below(path, name)));
            return;
        }
        page.append("```text\n").append(synopsis(command, path)).append("\n```\n\n");
        argumentTable("Argument", command.positionalParameters());
        List<OptionSpec> options = command.options().stream()
                .filter(option -> !option.inherited() && !option.usageHelp() && !option.versionHelp())
                .sorted(OPTION_ORDER)
                .toList();
        for (String topic : options.stream().map(CliReference::topic).distinct().toList()) {
            argumentTable(
                    topic,
                    options.stream()
                            .filter(option -> topic(option).equals(topic))
                            .toList());
        }
        footer(command);
    }

    /** The summary is prose. Further lines may be aligned examples, so they stay verbatim. */
    private void description(CommandSpec command) {
        List<String> lines = expanded(command.usageMessage().description());
        page.append(Markdown.escape(lines.getFirst())).append("\n\n");
        verbatim(lines.subList(1, lines.size()));
    }

    private void footer(CommandSpec command) {
        verbatim(expanded(Stream.concat(
                        Stream.of(command.usageMessage().footerHeading()),
                        Arrays.stream(command.usageMessage().footer()))
                .toArray(String[]::new)));
    }

    private void verbatim(List<String> lines) {
        String text = String.join("\n", lines).replaceAll("\\A\\s*\\n", "").stripTrailing();
        if (!text.isEmpty()) {
            page.append("```\n").append(text).append("\n```\n\n");
        }
    }

    private void subcommandTable(CommandSpec command, List<String> path) {
        page.append(Markdown.header("Command", "Description"));
        for (String name : subcommands(command)) {
            String summary = command.subcommands()
                    .get(name)
                    .getCommandSpec()
                    .usageMessage()
                    .description()[0];
            page.append(Markdown.row(
                    "[`%s`](#%s)".formatted(name, Markdown.anchor(title(below(path, name)))),
                    Markdown.escape(summary)));
        }
        page.append('\n');
    }

    private void argumentTable(String title, List<? extends ArgSpec> arguments) {
        String rows = arguments.stream()
                .filter(argument -> !argument.hidden())
                .map(argument -> Markdown.row(
                        "`" + label(argument) + "`",
                        Markdown.escape(String.join(" ", argument.description()))
                                + (argument.isOption() && argument.required() && argument.group() == null
                                        ? " Required."
                                        : "")))
                .collect(Collectors.joining());
        if (!rows.isEmpty()) {
            page.append(Markdown.header(title, "Description")).append(rows).append('\n');
        }
    }

    /** The heading under which {@code --help} shows an option. */
    private static String topic(OptionSpec option) {
        for (ArgGroupSpec group = option.group(); group != null; group = group.parentGroup()) {
            if (group.heading() != null) {
                return Markdown.escape(String.join(" ", expanded(group.heading())))
                        .replaceFirst(":$", "");
            }
        }
        return "Option";
    }

    private static String label(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return argument.paramLabel();
        }
        String names = String.join(", ", option.names());
        if (option.negatable()) {
            names = names.replaceFirst("--(no-)?", "--[no-]");
        }
        return option.arity().max() == 0 ? names : names + " " + option.paramLabel();
    }

    private static String synopsis(CommandSpec command, List<String> path) {
        List<String> words = new ArrayList<>(List.of(title(path), "[OPTIONS]"));
        command.positionalParameters().stream().filter(p -> !p.hidden()).forEach(parameter -> {
            String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
            words.add(parameter.arity().min() == 0 ? "[" + label + "]" : label);
        });
        return String.join(" ", words);
    }

    /** Help text is a format string with picocli's style markup. */
    private static List<String> expanded(String... lines) {
        return Stream.of(lines)
                .map(line -> Help.Ansi.OFF.string(line.replace("%n", "\n").replace("%%", "%")))
                .toList();
    }

    private static List<String> subcommands(CommandSpec command) {
        return command.subcommands().entrySet().stream()
                .filter(entry ->
                        !entry.getValue().getCommandSpec().usageMessage().hidden())
                .map(entry -> entry.getKey())
                .sorted()
                .toList();
    }

    private static CommandSpec command(List<String> path) {
        // the top-level `logs` shows components only when its argument names one
        CommandLine command = CommandCheck.parser(path.equals(List.of("logs")) ? List.of("logs", "master") : path);
        for (String name : path) {
            command = Objects.requireNonNull(command.getSubcommands().get(name), name);
        }
        return command.getCommandSpec();
    }

    private static List<String> below(List<String> path, String name) {
        return Stream.concat(path.stream(), Stream.of(name)).toList();
    }

    private static String title(List<String> path) {
        return "statemesh " + String.join(" ", path);
    }
}
