// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.images.StaticSite;

/** Applies the user's overrides to a recipe and generates its Dockerfile. */
final class RecipeSteps {
    private static final int USUAL_PORT = 8080;
    private static final String USER = "65532:65532";
    /** A shell that forwards signals, because PID 1 ignores signals for which it has no handler. */
    private static final String INIT = "trap 'kill $!; wait $!' TERM INT; \"$@\" & wait $!";
    /** Matches commands that mean the same after {@code RUN} as in a shell. */
    private static final Pattern ONE_LINE = Pattern.compile("(?![\\s\\[#-])(?!.*<<)[ -~]*[!-\\[\\]-~]");
    /** Splits off the last simple command, so that {@code exec} can be inserted and the process receives signals. */
    private static final Pattern LAST_PROGRAM = Pattern.compile(
            "((?:[^'\"`()|;&\\n#\\\\]+(?:&&|;) *)*(?:\\w+=[\\w.,:/$=-]* +)*+)(?!(?:exec|cd|export|if|for|while|until|case|done|fi|esac|wait|exit|\\.)(?: |$))([\\w./][^\\s=|;&()`]*(?: [^|;&()`\\n]*)?)");

    private final Recipe recipe;
    private final Overrides overrides;
    private final List<String> lines = new ArrayList<>();

    private RecipeSteps(Recipe recipe, Overrides overrides) {
        this.recipe = recipe;
        this.overrides = overrides;
    }

    /** Returns the steps. A {@code worker} gets no port unless the user gives one. */
    static BuildPlan.Steps of(Recipe recipe, Overrides overrides, boolean worker) {
        RecipeSteps steps = new RecipeSteps(recipe, overrides);
        steps.override();
        int port = recipe.start.isEmpty() ? StaticSite.PORT : steps.port(worker);
        steps.write(port);
        return new BuildPlan.Steps(
                String.join(", ", recipe.tools),
                recipe.buildImage,
                recipe.start.isEmpty() ? "" : recipe.baseImage,
                recipe.install,
                recipe.build,
                recipe.start,
                recipe.singlePage,
                port,
                String.join("\n", steps.lines) + "\n");
    }

    private void override() {
        if (overrides.baseImage() != null) {
            recipe.buildImage = recipe.buildImage.equals(recipe.baseImage) ? overrides.baseImage() : recipe.buildImage;
            recipe.baseImage = overrides.baseImage();
        }
        recipe.buildImage = Objects.requireNonNullElse(overrides.buildImage(), recipe.buildImage);
        recipe.build =
                Objects.requireNonNullElse(overrides.build(), recipe.build).strip();
        if (overrides.pages() != null) {
            recipe.pages = List.of(overrides.pages());
        }
    }

    private int port(boolean worker) {
        Integer given = overrides.port();
        if (given == null) {
            return worker ? 0 : recipe.fixedPort == 0 ? USUAL_PORT : recipe.fixedPort;
        }
        if (recipe.fixedPort != 0 && recipe.fixedPort != given) {
            recipe.notes.add("the program seems to listen on " + recipe.fixedPort + " and not on PORT: --port "
                    + recipe.fixedPort + " routes requests there");
        }
        return given;
    }

    /**
     * Writes the Dockerfile. The sources come last, because a changed step invalidates the cache of all later steps.
     */
    private void write(int port) {
        boolean pages = recipe.start.isEmpty();
        // A layer keeps what a later step removes, so credentials need a stage that is not pushed.
        boolean oneStage = !pages && recipe.buildImage.equals(recipe.baseImage) && recipe.logout.isEmpty();
        begin(recipe.buildImage + (oneStage ? "" : " AS build"));
        overrides.arguments().forEach(name -> lines.add("ARG " + name));
        if (!recipe.manifests.isEmpty()) {
            lines.add("COPY --chown=" + USER + " " + String.join(" ", recipe.manifests) + " ./");
            run(recipe.install);
        }
        if (oneStage) {
            start(port);
        }
        lines.add("COPY --chown=" + USER + " . ./");
        // Without an install step, the build fetches the packages.
        boolean installs = !recipe.install.isEmpty();
        run(
                recipe.manifests.isEmpty() ? recipe.install : "",
                installs ? recipe.logout : recipe.build,
                installs ? recipe.build : recipe.logout,
                pages ? collectPages() : recipe.finish);
        if (pages) {
            lines.addAll(List.of("", "FROM scratch", "COPY --from=build " + Recipe.HOME + "/pages/ /"));
        } else if (!oneStage) {
            lines.add("");
            begin(recipe.baseImage);
            start(port);
            if (recipe.environment.values().stream().anyMatch(value -> value.contains(Recipe.HOME))) {
                lines.add("COPY --from=build --chown=" + USER + " " + Recipe.HOME + " " + Recipe.HOME);
            }
            lines.add("COPY --from=build --chown=" + USER + " " + Recipe.FOLDER + " " + Recipe.FOLDER);
        }
    }

    private void begin(String image) {
        String folders = Recipe.FOLDER + " " + Recipe.HOME;
        lines.add("FROM " + image);
        lines.add("USER 0");
        lines.add("RUN mkdir -p " + folders + " && chown " + USER + " " + folders + " && echo app:x:" + USER + "::"
                + Recipe.HOME + ":/bin/sh >> /etc/passwd && echo app:x:65532: >> /etc/group");
        lines.add("USER " + USER);
        lines.add("WORKDIR " + Recipe.FOLDER);
        lines.add(("ENV HOME=" + Recipe.HOME + " " + assignments(recipe.environment)).strip());
    }

    private void start(int port) {
        lines.addAll(recipe.instructions);
        if (port != 0) {
            lines.add("ENV PORT=" + port);
            recipe.portVariables.forEach(name -> lines.add("ENV " + name + "=" + port));
        }
        Matcher last = LAST_PROGRAM.matcher(recipe.start);
        lines.add("ENTRYPOINT " + words("/bin/sh", "-c", INIT, "init"));
        lines.add("CMD "
                + words("/bin/sh", "-c", last.matches() ? last.group(1) + "exec " + last.group(2) : recipe.start));
    }

    private void run(String... commands) {
        String chain = Stream.of(commands)
                .filter(command -> !command.isEmpty())
                .map(command -> command.equals(overrides.build()) ? "sh -c " + Shell.quoted(command) : command)
                .collect(Collectors.joining(" && "));
        if (!chain.isEmpty()) {
            String command = Recipe.chain(recipe.caches.isEmpty() ? "" : "export " + assignments(recipe.caches), chain);
            lines.add("RUN " + (ONE_LINE.matcher(command).matches() ? command : words("/bin/sh", "-c", command)));
        }
    }

    private String collectPages() {
        String folders = String.join(" ", recipe.pages);
        return "{ for d in " + folders + "; do [ ! -f \"$d/index.html\" ] || exec cp -R \"$d/.\" " + Recipe.HOME
                + "/pages; done; " + "echo 'the build left no index.html in " + folders
                + ": name its folder with --pages DIR'; false; }";
    }

    private static String assignments(Map<String, String> variables) {
        return variables.entrySet().stream()
                .map(variable -> variable.getKey() + "=" + variable.getValue())
                .collect(Collectors.joining(" "));
    }

    private static String words(String... words) {
        return Stream.of(words).map(word -> new TextNode(word).toString()).collect(Collectors.joining(", ", "[", "]"));
    }
}
