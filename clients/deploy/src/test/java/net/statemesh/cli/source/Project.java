// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** A project in memory, and what is said of its build. */
final class Project {
    private final TreeMap<String, byte[]> files = new TreeMap<>();
    SourceKind kind;
    String start;
    String build;
    String baseImage;
    String buildImage;
    String pages;
    Integer port;

    /** @param pathsAndTexts in turns */
    static Project of(String... pathsAndTexts) {
        Project project = new Project();
        for (int i = 0; i < pathsAndTexts.length; i += 2) {
            project.with(pathsAndTexts[i], pathsAndTexts[i + 1]);
        }
        return project;
    }

    /** With a package.json in which ' stands for ". */
    static Project node(String json, String... more) {
        return of(more).with("package.json", json.replace('\'', '"'));
    }

    Project with(String path, String text) {
        return with(path, text.getBytes(StandardCharsets.UTF_8));
    }

    Project with(String path, byte[] content) {
        files.put(path, content);
        return this;
    }

    BuildPlan plan() {
        SourceFiles all = new SourceFiles(files.navigableKeySet(), path -> Optional.ofNullable(files.get(path)));
        return Recognition.plan(
                "shop",
                all,
                () -> all,
                new Overrides(kind, null, start, build, baseImage, buildImage, pages, port, List.of()));
    }

    BuildPlan.Steps steps() {
        return plan().steps();
    }

    /** Name and tag of the image in which it is built. */
    String image() {
        return steps().buildImage().replace(Recipe.LIBRARY, "");
    }
}
