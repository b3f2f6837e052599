// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Recognises Node projects whose build produces a static site, which runs without Node. */
final class NodePages {
    private static final Pattern DEV_SERVER = Pattern.compile(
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
    private static final Pattern INLINE_MODULE =
            Pattern.compile("(?is)<script\\b[^>]*\\btype=[\"']?module[^>]*>(.*?)</script>");
    private static final Pattern IMPORT = Pattern.compile(
            "(?m)(?:(?:^|;)\\h*(?:import|export)\\b\\s*(?:[\\w\\s{},*$]*\\bfrom\\s*)?|\\bimport\\(\\s*)['\"]([^'\"\\n]+)['\"]");
    private static final int MAX_MODULES = 500;

    private NodePages() {}

    /** Whether there is a build script, and index.html loads code that a browser cannot run unbuilt. */
    static boolean needBuild(SourceFiles top) {
        if (!top.has("package.json") || !top.containsMatch("package.json", "\"build\"\\s*:")) {
            return false;
        }
        String page = top.text("index.html").replaceAll("(?s)<!--.*?-->", "");
        boolean translatesItself = page.contains("importmap") || page.contains("text/babel");
        if (translatesItself) {
            return false;
        }
        Deque<String> waiting = SCRIPT.matcher(page)
                .results()
                .map(script -> script.group(1))
                .collect(Collectors.toCollection(ArrayDeque::new));
        if (top.first("vite.config.js", "vite.config.mjs", "vite.config.ts", "vite.config.mts")
                        .isPresent()
                || INLINE_MODULE
                        .matcher(page)
                        .results()
                        .anyMatch(script -> needsBundler("index.html", script.group(1), waiting))) {
            return true;
        }
        Set<String> seen = new HashSet<>();
        while (!waiting.isEmpty() && seen.size() < MAX_MODULES) {
            String file = waiting.removeFirst();
            String text = seen.add(file) ? top.text(file) : "";
            if (!text.isEmpty() && (file.matches(".*\\.(ts|tsx|jsx)") || needsBundler(file, text, waiting))) {
                return true;
            }
        }
        return false;
    }

    /** Browsers import only URLs and paths of JavaScript files. The local ones are added to {@code waiting}. */
    private static boolean needsBundler(String file, String text, Deque<String> waiting) {
        for (String imported :
                IMPORT.matcher(text).results().map(match -> match.group(1)).toList()) {
            if (imported.matches("(\\w+:|//).*") || imported.endsWith(".json")) {
                continue;
            }
            if (!imported.matches("\\.{0,2}/[\\w@./ -]*\\.m?js(\\?.*)?")) {
                return true;
            }
            String path = imported.replaceFirst("\\?.*", "");
            waiting.add(Path.of("/" + file)
                    .resolveSibling(path)
                    .normalize()
                    .toString()
                    .substring(1));
        }
        return text.contains("import.meta.env");
    }

    static boolean isDevServer(String script) {
        return DEV_SERVER.matcher(script).find();
    }

    static boolean isStaticSite(SourceFiles files, PackageJson project) {
        boolean exports = files.present("next.config.js", "next.config.mjs", "next.config.ts").stream()
                .anyMatch(file -> files.containsMatch(file, "^[^/\\n]*\\boutput: *['\"]export"));
        boolean startsNoServer = project.hasScript("start")
                ? isDevServer(project.script("start"))
                : GENERATORS.stream().anyMatch(project::uses);
        return project.hasScript("build")
                && (exports || (startsNoServer && SERVERS.stream().noneMatch(project::uses)));
    }

    static void describe(PackageJson project, Recipe recipe) {
        // For most tools `public` is an input folder, so it comes last.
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
