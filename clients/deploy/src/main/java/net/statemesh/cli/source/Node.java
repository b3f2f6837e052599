// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds Node.js projects, recognised by package.json. */
final class Node implements Language {
    private static final String MANIFEST = "package.json";
    private static final List<String> LINES = List.of("24", "22", "20", "18", "16", "14");
    /** The code names of the LTS lines, starting with Node 4. */
    private static final List<String> NAMES = List.of(
            "argon",
            "boron",
            "carbon",
            "dubnium",
            "erbium",
            "fermium",
            "gallium",
            "hydrogen",
            "iron",
            "jod",
            "krypton");
    /** The start commands of servers that frameworks generate, by package. */
    private static final Map<String, String> BUILT_SERVERS = new TreeMap<>(Map.of(
            "next", "next start",
            "nuxt", "node .output/server/index.mjs",
            "@sveltejs/adapter-node", "node build",
            "@astrojs/node", "node dist/server/entry.mjs"));

    private static final Pattern PLAIN_START = Pattern.compile("node +([\\w.][\\w./-]*)");

    @Override
    public SourceKind kind() {
        return SourceKind.NODE;
    }

    @Override
    public List<String> markers() {
        return List.of(MANIFEST);
    }

    @Override
    public String programs() {
        return "node|npm|npx|pnpm|yarn|next|bunx?";
    }

    @Override
    public Recipe recipe(SourceFiles files, String marker, @Nullable String start) {
        PackageJson project = new PackageJson(files.json(MANIFEST));
        if (Bun.isUsed(files, project, start)) {
            return Bun.recipe(files, project, start);
        }
        if (Objects.requireNonNullElse(start, project.script("start")).matches("(?s)(.*[\\s&;])?deno\\s.*")) {
            throw SourceErrors.malformed(
                    MANIFEST,
                    "belongs to a project that starts with Deno, for which there is no built-in build",
                    "add a Dockerfile");
        }
        NodeInstaller installer = NodeInstaller.of(files, project);
        Version version = Version.choose(wish(files, project), LINES);
        Recipe recipe = new Recipe(
                "Node", version, "node:" + version.number() + (installer.needsCompilerOrGit() ? "" : "-slim"));
        recipe.environment.put("NODE_ENV", "production");
        recipe.environment.put("HOST", "0.0.0.0");
        recipe.environment.put("PATH", Recipe.FOLDER + "/node_modules/.bin:" + Recipe.HOME + "/.local/bin:$PATH");
        recipe.build = Stream.of("heroku-postbuild", "build")
                .filter(project::hasScript)
                .findFirst()
                .map(installer::run)
                .orElse("");
        recipe.start = start != null ? start : start(files, project, installer);
        if (recipe.start.isEmpty()) {
            NodePages.describe(project, recipe);
        }
        Matcher plain = PLAIN_START.matcher(
                recipe.start.matches("(npm|yarn|pnpm)( run)? start") ? project.script("start") : recipe.start);
        if (plain.matches()) {
            String program = plain.group(1).replaceFirst("^\\./", "");
            recipe.readPort(
                    files,
                    files.first(program, program + ".js").orElse(program),
                    "(?:\\.listen\\(\\s*(?:\\{\\s*port: *)?|\\b(?:const|let|var) +(?:port|PORT) *= *)(\\d{2,5})\\b");
        }
        installer.describe(recipe, !plain.matches() || !recipe.build.isEmpty());
        return recipe;
    }

    /** Detects the start command. Returns an empty string if the build produces a static site. */
    private static String start(SourceFiles files, PackageJson project, NodeInstaller installer) {
        if (NodePages.isStaticSite(files, project)) {
            return "";
        }
        String script = project.script("start").startsWith("nest start") && project.hasScript("start:prod")
                ? "start:prod"
                : "start";
        if (project.hasScript(script) && !NodePages.isDevServer(project.script(script))) {
            // Without the package manager as its parent, the process starts sooner and receives signals.
            boolean alone = !project.hasScript("pre" + script)
                    && !project.script(script).contains("npm_")
                    && !installer.resolvesModules();
            return alone ? project.script(script) : installer.run(script);
        }
        String main = project.root().path("main").asText().replaceFirst("^\\./", "");
        boolean mainIsBuilt = project.hasScript("build") && main.matches("(dist|build|lib|out)/.*");
        return builtServer(project)
                .or(() -> Optional.of(main)
                        .filter(file -> SourceFiles.isPlain(file) && (files.has(file) || mainIsBuilt))
                        .or(() -> files.first("server.js", "server.mjs", "index.js", "index.mjs", "app.js"))
                        .map(file -> "node " + file))
                .map(command -> installer.resolvesModules() ? "yarn " + command : command)
                .or(() -> Optional.of("").filter(pages -> project.hasScript("build")))
                .orElseThrow(() -> SourceErrors.noStart(
                        MANIFEST,
                        "scripts.start, main, server.js, index.js, app.js, and scripts.build for web pages",
                        "add \"scripts\": {\"start\": \"node FILE\"} to package.json"));
    }

    /** The command that starts the server which the project's framework builds. */
    static Optional<String> builtServer(PackageJson project) {
        return BUILT_SERVERS.keySet().stream().filter(project::uses).findFirst().map(BUILT_SERVERS::get);
    }

    private static Optional<Version.Constraint> wish(SourceFiles files, PackageJson project) {
        return Version.Constraint.in(files, ".nvmrc")
                .or(() -> Version.Constraint.in(files, ".node-version"))
                .or(() -> Version.Constraint.ofTool(files, "nodejs|node"))
                .or(() -> Version.Constraint.at(MANIFEST, project.root().at("/volta/node")))
                .or(() -> Version.Constraint.at(MANIFEST, project.root().at("/engines/node")))
                .map(wish -> new Version.Constraint(wish.file(), number(wish.text())));
    }

    private static String number(String wish) {
        String name = wish.toLowerCase(Locale.ROOT).replaceFirst("^lts[/-]", "");
        if (NAMES.contains(name)) {
            return String.valueOf(4 + 2 * NAMES.indexOf(name));
        }
        return name.matches("lts|node|stable|latest|current|\\*") ? "*" : wish;
    }
}
