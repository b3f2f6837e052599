// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.images.RecipeBuild;

/**
 * The build steps that a {@link Language} fills in. Commands run with /bin/sh in {@value #FOLDER}. It is mutable and
 * belongs to one plan: {@link RecipeSteps} applies the overrides to it and writes the Dockerfile.
 */
final class Recipe {
    static final String FOLDER = "/app";
    static final String HOME = "/home/app";
    /** The cache folder, which persists between builds and is not part of the image. */
    static final String CACHE = RecipeBuild.CACHE;

    static final String LIBRARY = "docker.io/library/";

    final List<String> tools = new ArrayList<>();
    String buildImage;
    String baseImage;
    /** Variables for both the build and the application. */
    final Map<String, String> environment = new LinkedHashMap<>();
    /** Build-only variables, which point tools to {@link #CACHE}. */
    final Map<String, String> caches = new LinkedHashMap<>();
    /** Additional Dockerfile instructions for the final image. */
    final List<String> instructions = new ArrayList<>();
    /** The files that {@link #install} reads, so that it reruns only when they change. Empty means any file. */
    List<String> manifests = List.of();

    String install = "";
    /** Removes the credentials that only the installation may see. */
    String logout = "";

    String build = "";
    /** Runs after the build command, even if the user overrides that. A static site skips it. */
    String finish = "";

    String start = "";
    /** The candidate output folders of a static site, most likely first. */
    List<String> pages = List.of();

    boolean singlePage;
    /** The port that is hard-coded in the source or the start command, or 0 if none was found. */
    int fixedPort;
    /** Variables besides PORT from which the server reads its port. */
    final List<String> portVariables = new ArrayList<>();

    final List<String> notes = new ArrayList<>();

    /** Creates a recipe that builds and runs in the same image. */
    Recipe(String language, Version version, String image) {
        tools.add(language + " " + version);
        buildImage = LIBRARY + image;
        baseImage = buildImage;
    }

    /** Records the port that the regular expression {@code listening} finds, unless the file reads PORT. */
    void readPort(SourceFiles files, String program, String listening) {
        if (!files.containsMatch(program, "(?i)env\\w*\\W+PORT\\b|\\bPORT\\b.*\\.env\\b")) {
            files.find(program, listening)
                    .map(Integer::parseInt)
                    .filter(port -> port >= 1 && port <= 65535)
                    .ifPresent(port -> fixedPort = port);
        }
    }

    /** Joins the non-empty commands with {@code &&}. */
    static String chain(String... commands) {
        return Stream.of(commands).filter(command -> !command.isEmpty()).collect(Collectors.joining(" && "));
    }
}
