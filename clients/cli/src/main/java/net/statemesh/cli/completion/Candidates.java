// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.completion;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.nodes.ZoneNodes;
import net.statemesh.cli.projects.ProjectLookup;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Computes shell completions: commands, options, option values and the names of objects in the zone. */
public final class Candidates {
    /** The hidden command that completion scripts call with the words up to the cursor. */
    public static final String COMMAND = "__complete";

    private static final int MAX_NAMES = 500;

    private final CommandLine root;
    private final String project;
    private final Supplier<ApiClient> api;

    /**
     * Creates a completer. {@code api} is opened only to look up names, and applications are those of {@code project}.
     */
    public Candidates(CommandLine root, String project, Supplier<ApiClient> api) {
        this.root = root;
        this.project = project;
        this.api = api;
    }

    /** Returns the completions of the last of {@code words}, which may be empty. */
    public List<String> of(List<String> words) {
        String typed = words.isEmpty() ? "" : words.getLast();
        CommandLine at = root;
        String group = "";
        String previous = "";
        for (String word : words.subList(0, Math.max(0, words.size() - 1))) {
            CommandLine next = at.getSubcommands().get(word);
            if (next != null) {
                group = group.isEmpty() ? word : group;
                at = next;
            }
            previous = word;
        }
        return candidates(at, group, previous, typed).stream()
                .filter(candidate -> candidate.startsWith(typed))
                .toList();
    }

    private List<String> candidates(CommandLine at, String group, String previous, String typed) {
        OptionSpec awaiting = optionExpectingValue(at, previous);
        if (awaiting != null) {
            return values(awaiting);
        }
        if (typed.startsWith("-")) {
            List<String> options = new ArrayList<>();
            for (OptionSpec option : at.getCommandSpec().options()) {
                if (!option.hidden()) {
                    options.add(option.longestName());
                }
            }
            return Collections.unmodifiableList(options);
        }
        if (!at.getSubcommands().isEmpty()) {
            return List.copyOf(at.getSubcommands().keySet());
        }
        var positionals = at.getCommandSpec().positionalParameters();
        if (positionals.isEmpty()) {
            return List.of();
        }
        Iterable<String> fixed = positionals.getFirst().completionCandidates();
        if (fixed != null) {
            List<String> words = new ArrayList<>();
            fixed.forEach(words::add);
            return Collections.unmodifiableList(words);
        }
        return switch (positionals.getFirst().paramLabel()) {
            case "NODE" -> names(ZoneNodes::names);
            case "NAME", "FROM", "TO" ->
                group.equals("projects") ? names(ProjectLookup::names) : names(ApiPaths.applications(project));
            default -> List.of();
        };
    }

    private static @Nullable OptionSpec optionExpectingValue(CommandLine at, String previous) {
        OptionSpec option = at.getCommandSpec().findOption(previous);
        return option != null && option.arity().max() > 0 ? option : null;
    }

    private List<String> values(OptionSpec option) {
        List<String> values = new ArrayList<>();
        if (option.longestName().equals("--project")) {
            return names(ProjectLookup::names);
        }
        if (option.completionCandidates() != null) {
            option.completionCandidates().forEach(values::add);
        }
        return values;
    }

    private List<String> names(String path) {
        return names(client -> client.list(path).stream()
                .map(object -> object.at("/metadata/name").asText())
                .toList());
    }

    /** Returns no names if the request fails, because completion must never print errors. */
    private List<String> names(Function<ApiClient, List<String>> collection) {
        try (ApiClient client = api.get()) {
            return collection.apply(client).stream().sorted().limit(MAX_NAMES).toList();
        } catch (StateMeshException e) {
            return List.of();
        }
    }
}
