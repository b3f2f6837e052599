// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.images.ImageErrors;
import org.jspecify.annotations.Nullable;

/** Detects the kind of project in a folder and plans its build. */
public final class Recognition {
    /**
     * Node comes last, because projects in every language may have a package.json for their assets. A language that the
     * start command names is tried first.
     */
    private static final List<Language> LANGUAGES =
            List.of(new Java(), new Go(), new Python(), new Ruby(), new Php(), new Node());

    private static final String INDEX = "index.html";
    private static final int MAX_NAMED = 8;

    private Recognition() {}

    /**
     * Plans a build. Throws if no project is recognised, or if the overrides do not fit it.
     *
     * @param folder the folder's name for messages
     * @param top all files in the folder's root
     * @param kept the files that a build receives, at any depth
     */
    public static BuildPlan plan(String folder, SourceFiles top, Supplier<SourceFiles> kept, Overrides overrides) {
        return plan(folder, top, kept, kept, overrides);
    }

    /** Plans a build. {@code published} lists the files that a static site would serve. */
    public static BuildPlan plan(
            String folder,
            SourceFiles top,
            Supplier<SourceFiles> kept,
            Supplier<SourceFiles> published,
            Overrides overrides) {
        SourceKind kind = overrides.kind();
        Optional<String> dockerfile =
                Optional.ofNullable(overrides.dockerfile()).or(() -> top.first("Dockerfile"));
        if (kind == SourceKind.DOCKERFILE || (kind == null && dockerfile.isPresent())) {
            String file = dockerfile.or(() -> top.first("Containerfile")).orElse("Dockerfile");
            return asItIs(
                    SourceKind.DOCKERFILE,
                    file,
                    overrides.dockerfile() == null ? besideDockerfile(top) : List.of(),
                    overrides);
        }
        if (kind == SourceKind.PAGES) {
            ServerCode code = ServerCode.in(published.get());
            return asItIs(
                    kind,
                    INDEX,
                    code.isEmpty() ? List.of() : List.of("visitors can download the source of " + code.names()),
                    overrides);
        }
        if (kind == null && top.has(INDEX) && !overrides.concernsRecipe() && !NodePages.needBuild(top)) {
            ServerCode code = ServerCode.in(published.get());
            if (!code.isEmpty()) {
                throw code.refusal(folder);
            }
            return asItIs(SourceKind.PAGES, INDEX, besidePages(top), overrides);
        }
        if (kind == null && top.has("Containerfile")) {
            return asItIs(SourceKind.DOCKERFILE, "Containerfile", besideDockerfile(top), overrides);
        }
        SourceFiles files = kept.get();
        List<Language> asked = LANGUAGES.stream()
                .filter(language -> kind == null || language.kind() == kind)
                .toList();
        List<Language> found = asked.stream()
                .filter(language -> language.marker(files).isPresent())
                .toList();
        if (found.isEmpty()) {
            throw unrecognised(folder, top, asked);
        }
        return firstThatStarts(found, files, overrides, leftOut(top, files));
    }

    private static BuildPlan asItIs(SourceKind kind, String file, List<String> notes, Overrides overrides) {
        if (overrides.concernsRecipe()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--start-command, --build-command, --base-image, --build-image and --pages cannot be used with '"
                            + file + "'.",
                    "leave them out",
                    "--as LANGUAGE builds the sources instead");
        }
        return new BuildPlan(kind, file, notes, null);
    }

    private static List<String> besideDockerfile(SourceFiles top) {
        Stream<String> release = top.find(Procfile.FILE, "^\\h*release\\h*:\\h*(\\S.*)").stream()
                .map(line -> "the Procfile is not used with a Dockerfile: --release-command "
                        + Shell.quoted(line.strip()) + " runs its release line");
        Stream<String> compose =
                composeFile(top).stream().map(file -> file + " is not read: -f " + file + " deploys all its services");
        return Stream.concat(release, compose).toList();
    }

    private static Optional<String> composeFile(SourceFiles top) {
        return top.first("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");
    }

    /** The command for a folder that holds a description of a deployment instead of source code. */
    private static Optional<String> deployByFile(String folder, SourceFiles top) {
        String path = Shell.quoted(folder);
        if (top.has("Chart.yaml")) {
            return Optional.of("helm template NAME " + path + " | statemesh deploy -f -");
        }
        return composeFile(top)
                .or(() -> top.matching("[^/]+\\.ya?ml").stream()
                        .filter(file -> top.containsMatch(file, "^apiVersion:"))
                        .findFirst())
                .map(file -> "statemesh deploy -f " + path + " deploys " + file);
    }

    private static List<String> besidePages(SourceFiles top) {
        Stream<String> container = top.first("Containerfile").stream().map(file -> beside(file, SourceKind.DOCKERFILE));
        return Stream.concat(
                        container,
                        LANGUAGES.stream()
                                .flatMap(language ->
                                        language.marker(top).stream().map(file -> beside(file, language.kind()))))
                .toList();
    }

    private static String beside(String file, SourceKind kind) {
        return file + " is published with the pages, and nothing is built: --as " + kind + " builds by it";
    }

    /** Notes excluded env files, because a build without them usually succeeds with other values. */
    private static List<String> leftOut(SourceFiles top, SourceFiles kept) {
        return top.present(".env", ".env.production").stream()
                .filter(file -> !kept.has(file))
                .map(file -> file + " is left out: -e gives variables to the application, --build-arg to its build")
                .toList();
    }

    private static BuildPlan firstThatStarts(
            List<Language> found, SourceFiles files, Overrides overrides, List<String> notes) {
        Procfile procfile =
                overrides.start() == null && overrides.pages() == null ? Procfile.of(files) : new Procfile(Map.of());
        String start = overrides.pages() != null ? "" : procfile.start().orElse(overrides.start());
        List<Language> likeliestFirst = found.stream()
                .sorted(Comparator.comparing(language -> !starts(language, start)))
                .toList();
        List<StateMeshException> failures = new ArrayList<>();
        for (Language language : likeliestFirst) {
            String marker = language.marker(files).orElseThrow();
            try {
                Recipe recipe = language.recipe(files, marker, start);
                StartPort.read(files, recipe);
                recipe.logout = PackageLogins.removal(files);
                recipe.notes.addAll(procfile.notes());
                recipe.notes.addAll(notes);
                found.stream()
                        .filter(other -> other.kind() != language.kind())
                        .forEach(other -> recipe.notes.add(other.marker(files).orElseThrow() + " is not built: --as "
                                + other.kind() + " takes it instead, a Dockerfile can build both"));
                BuildPlan.Steps steps = RecipeSteps.of(recipe, overrides, procfile.startsWorker());
                return new BuildPlan(
                        language.kind(),
                        marker,
                        List.copyOf(recipe.notes),
                        steps,
                        steps.writesPages() ? "" : procfile.release());
            } catch (StateMeshException e) {
                if (!e.code().equals(SourceErrors.NO_START)) {
                    throw e;
                }
                failures.add(e);
            }
        }
        throw failures.getFirst();
    }

    private static boolean starts(Language language, @Nullable String command) {
        if (command == null) {
            return false;
        }
        return command.isEmpty()
                ? language.kind() == SourceKind.NODE
                : Pattern.compile("(^|[\\s/])(" + language.programs() + ")(\\s|$)")
                        .matcher(command)
                        .find();
    }

    private static StateMeshException unrecognised(String folder, SourceFiles top, List<Language> asked) {
        List<String> evidence = new ArrayList<>();
        boolean any = asked.size() > 1;
        if (any) {
            evidence.add("looked for Dockerfile, Containerfile, " + INDEX);
        }
        for (Language language : asked) {
            evidence.add("looked for " + String.join(", ", language.markers()) + " (" + language.kind() + ")"
                    + language.marker(top)
                            .map(file -> "; an ignore file leaves " + file + " out")
                            .orElse(""));
        }
        evidence.add(
                top.paths().isEmpty()
                        ? "it has no files at the top level"
                        : "found " + top.paths().stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                                + (top.paths().size() > MAX_NAMED ? ", …" : ""));
        return new StateMeshException(
                ImageErrors.FOLDER,
                "'" + folder + "' has "
                        + (any
                                ? "no recognized project files."
                                : "no project of --as " + asked.getFirst().kind() + "."),
                evidence,
                Stream.concat(
                                deployByFile(folder, top).stream(),
                                Stream.of(
                                        "deploy the folder that contains one of these files",
                                        "add one of them; a Dockerfile can build any project"))
                        .toList());
    }
}
