// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import java.util.regex.Pattern;

/** Projects of Node whose build writes web pages, and which need no Node to run. */
final class NodePages {
    private static final Pattern FOR_DEVELOPERS = Pattern.compile(
            "(^|[\\s&])(vite( dev| serve| preview)?( --.*)?$|(react-scripts|craco|docusaurus) start|(ng|vue-cli-service|webpack) serve|webpack-dev-server"
                    + "|parcel(?! build)|gatsby develop|(astro|next|nuxt) dev|eleventy .*--serve)");
    private static final List<String> GENERATORS = List.of(
            "vite",
            "react-scripts",
            "@angular/cli",
            "@vue/cli-service",
            "astro",
            "gatsby",
            "parcel",
            "@11ty/eleventy",
            "@docusaurus/core");
    private static final List<String> SERVERS =
            List.of("express", "fastify", "koa", "hono", "next", "nuxt", "@sveltejs/adapter-node", "@astrojs/node");
    private static final List<String> ROUTERS = List.of(
            "react-router",
            "react-router-dom",
            "vue-router",
            "@angular/router",
            "@tanstack/react-router",
            "@solidjs/router");
    private static final Pattern SCRIPT =
            Pattern.compile("<script\\b[^>]*\\bsrc=[\"']?\\.?/?([\\w./-]+)", Pattern.CASE_INSENSITIVE);
    /** An import of a package by its bare name, or of a style sheet. */
    private static final String BUNDLED_IMPORT =
            "^import\\s+(?:[^'\";]*\\sfrom\\s*)?['\"](?:[\\w@][^:'\"]*|[^'\"]*\\.css)['\"]";

    private NodePages() {}

    /** Whether there is a build, and index.html loads what no browser can run without it. */
    static boolean needBuild(SourceFiles top) {
        if (!top.has("package.json") || !top.says("package.json", "\"build\"\\s*:")) {
            return false;
        }
        String page = top.text("index.html").replaceAll("(?s)<!--.*?-->", "");
        boolean translatesItself = page.contains("importmap") || page.contains("text/babel");
        return !translatesItself
                && SCRIPT.matcher(page)
                        .results()
                        .map(script -> script.group(1))
                        .anyMatch(file -> file.matches(".*\\.(ts|tsx|jsx)")
                                ? !top.text(file).isEmpty()
                                : top.says(file, BUNDLED_IMPORT));
    }

    /** Whether a script starts the server that a tool has for whoever edits. */
    static boolean isForDevelopers(String script) {
        return FOR_DEVELOPERS.matcher(script).find();
    }

    static boolean areAllThatIsBuilt(SourceFiles files, PackageJson project) {
        boolean exports = files.present("next.config.js", "next.config.mjs", "next.config.ts").stream()
                .anyMatch(file -> files.says(file, "^[^/\\n]*\\boutput: *['\"]export"));
        boolean startsNoServer = project.hasScript("start")
                ? isForDevelopers(project.script("start"))
                : GENERATORS.stream().anyMatch(project::uses);
        return project.hasScript("build")
                && (exports || (startsNoServer && SERVERS.stream().noneMatch(project::uses)));
    }

    static void describe(PackageJson project, Recipe recipe) {
        // for most tools `public` is what goes in, so it comes last
        recipe.pages = List.of(
                "dist",
                "dist/*/browser",
                "build",
                "out",
                "_site",
                ".output/public",
                project.uses("@angular/cli") ? "dist/*" : "public");
        recipe.singlePage = ROUTERS.stream().anyMatch(project::uses);
    }
}
