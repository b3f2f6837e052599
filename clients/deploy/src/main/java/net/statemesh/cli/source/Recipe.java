// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.images.RecipeBuild;

/** The steps of a build, as a {@link Language} fills them in. Commands are those of /bin/sh, run in {@value #FOLDER}. */
final class Recipe {
    static final String FOLDER = "/app";
    static final String HOME = "/home/app";
    /** Is kept from one build to the next, and is no part of the image. */
    static final String CACHE = RecipeBuild.CACHE;

    static final String LIBRARY = "docker.io/library/";

    final List<String> tools = new ArrayList<>();
    String buildImage;
    String baseImage;
    /** Of the build and of the application. */
    final Map<String, String> environment = new LinkedHashMap<>();
    /** Of the build alone: what leads its tools to {@link #CACHE}. */
    final Map<String, String> caches = new LinkedHashMap<>();
    /** Instructions that the application's image needs beside the usual ones. */
    final List<String> instructions = new ArrayList<>();
    /** All that {@link #install} reads, so that it is done again only when they change; empty: it reads anything. */
    List<String> manifests = List.of();

    String install = "";
    String build = "";
    /** Follows the build, whoever has given that. */
    String finish = "";

    String start = "";
    /** Where a build that writes web pages may leave them, the most likely first. */
    List<String> pages = List.of();

    boolean singlePage;
    /** The port that the program has written into it; 0 where it takes PORT, as far as can be seen. */
    int fixedPort;
    /** Variables besides PORT from which the server reads its port. */
    final List<String> portVariables = new ArrayList<>();

    final List<String> notes = new ArrayList<>();

    /** Built and run in the same image. */
    Recipe(String language, Version version, String image) {
        tools.add(language + " " + version);
        buildImage = LIBRARY + image;
        baseImage = buildImage;
    }

    /** Takes note of the port that {@code listening} finds in a program that knows nothing of PORT. */
    void readPort(SourceFiles files, String program, String listening) {
        if (!files.says(program, "(?i)env\\w*\\W+PORT\\b|\\bPORT\\b.*\\.env\\b")) {
            files.find(program, listening)
                    .map(Integer::parseInt)
                    .filter(port -> port >= 1 && port <= 65535)
                    .ifPresent(port -> fixedPort = port);
        }
    }

    /** One after the other, as long as they succeed. */
    static String chain(String... commands) {
        return Stream.of(commands).filter(command -> !command.isEmpty()).collect(Collectors.joining(" && "));
    }
}
