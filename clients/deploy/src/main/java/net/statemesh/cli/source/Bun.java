// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** JavaScript projects that Bun installs or runs. They are built in Bun's image, because Node's does not contain it. */
final class Bun {
    private static final String MANIFEST = "package.json";
    private static final Pattern COMMAND = Pattern.compile("(?:^|[\\s&;(])bunx?(?:\\s|$)");
    private static final Pattern VERSION = Pattern.compile("(?:bun[@-])?v?(\\d+(?:\\.\\d+){0,2})(?:\\+.*)?");

    private Bun() {}

    /**
     * A command that calls Bun decides. Otherwise its lock file does, unless another package manager is named or has
     * one too.
     */
    static boolean isUsed(SourceFiles files, PackageJson project, @Nullable String start) {
        String manager = project.root().path("packageManager").asText("");
        boolean called = Stream.concat(
                        Stream.ofNullable(start),
                        Stream.of("start", "build", "postinstall").map(project::script))
                .anyMatch(command -> COMMAND.matcher(command).find());
        boolean onlyLock = lock(files).isPresent()
                && manager.isEmpty()
                && files.first("package-lock.json", "npm-shrinkwrap.json", "pnpm-lock.yaml", "yarn.lock")
                        .isEmpty();
        return called || onlyLock || manager.startsWith("bun@");
    }

    static Recipe recipe(SourceFiles files, PackageJson project, @Nullable String start) {
        Version version = version(files, project);
        Recipe recipe = new Recipe("Bun", version, "");
        recipe.buildImage = "docker.io/oven/bun:" + version.number();
        recipe.baseImage = recipe.buildImage;
        recipe.environment.put("NODE_ENV", "production");
        recipe.environment.put("HOST", "0.0.0.0");
        recipe.environment.put("PATH", Recipe.FOLDER + "/node_modules/.bin:$PATH");
        recipe.caches.put("BUN_INSTALL_CACHE_DIR", Recipe.CACHE + "/bun");
        recipe.install = "bun install" + (lock(files).isPresent() ? " --frozen-lockfile" : "");
        recipe.build = project.hasScript("build") ? "bun run build" : "";
        recipe.start = start != null ? start : start(files, project);
        if (recipe.start.isEmpty()) {
            NodePages.describe(project, recipe);
        }
        Pattern.compile("bun(?: run)? +(?:\\./)?([\\w./-]+\\.[cm]?[jt]sx?)")
                .matcher(recipe.start + " " + project.script("start"))
                .results()
                .findFirst()
                .ifPresent(program ->
                        recipe.readPort(files, program.group(1), "(?:\\bport: *|\\.listen\\()(\\d{2,5})\\b"));
        return recipe;
    }

    /** Empty where the build writes a static site. */
    private static String start(SourceFiles files, PackageJson project) {
        if (NodePages.isStaticSite(files, project)) {
            return "";
        }
        if (project.hasScript("start") && !NodePages.isDevServer(project.script("start"))) {
            return "bun run start";
        }
        return Node.builtServer(project)
                .map(command -> command.replaceFirst("^(node )?", "bun run "))
                .or(() -> files.first(
                                project.root().path("module").asText(),
                                project.root().path("main").asText(),
                                "server.ts",
                                "index.ts",
                                "src/index.ts",
                                "server.js",
                                "index.js")
                        .filter(SourceFiles::isPlain)
                        .map(file -> "bun run " + file))
                .or(() -> Optional.of("").filter(pages -> project.hasScript("build")))
                .orElseThrow(() -> SourceErrors.noStart(
                        MANIFEST,
                        "scripts.start, module, main, server.ts, index.ts, and scripts.build for a static site",
                        "add \"scripts\": {\"start\": \"bun run FILE\"} to package.json"));
    }

    private static Optional<String> lock(SourceFiles files) {
        return files.first("bun.lock", "bun.lockb");
    }

    private static Version version(SourceFiles files, PackageJson project) {
        return Version.Constraint.in(files, ".bun-version")
                .or(() -> Version.Constraint.ofTool(files, "bun"))
                .or(() -> Version.Constraint.at(MANIFEST, project.root().path("packageManager"))
                        .filter(wish -> wish.text().startsWith("bun@")))
                .filter(wish -> !wish.text().endsWith("latest"))
                .map(wish -> {
                    Matcher number = VERSION.matcher(wish.text());
                    if (!number.matches()) {
                        throw Version.unknown(wish, "1.2");
                    }
                    return new Version(number.group(1), wish.file());
                })
                .orElse(new Version("1", ""));
    }
}
