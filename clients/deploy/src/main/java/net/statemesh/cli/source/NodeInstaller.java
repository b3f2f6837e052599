// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The package manager that a Node project uses: npm, pnpm or Yarn.
 *
 * @param version empty for the npm that comes with Node
 * @param lock the lock file's name, or empty
 */
record NodeInstaller(SourceFiles files, PackageJson project, String name, String version, String lock) {
    private static final Pattern NAMED =
            Pattern.compile("(npm|pnpm|yarn)@\\^?(\\d+(?:\\.\\d+){0,2}(?:-[\\w.]+)?)(?:\\+.*)?");

    static NodeInstaller of(SourceFiles files, PackageJson project) {
        String wanted = project.root().path("packageManager").asText("").strip();
        Matcher named = NAMED.matcher(wanted);
        if (!wanted.isEmpty() && !named.matches()) {
            throw SourceErrors.malformed(
                    "package.json",
                    "has the packageManager '" + wanted
                            + "': the accepted values are npm, pnpm, yarn and bun with a version, such as pnpm@10.4.1",
                    "add a Dockerfile for another one");
        }
        String name = wanted.isEmpty()
                ? Stream.of("pnpm", "yarn")
                        .filter(tool -> !lock(files, tool).isEmpty())
                        .findFirst()
                        .orElse("npm")
                : named.group(1);
        String version = wanted.isEmpty() || name.equals("npm") ? versionOfLock(files, name) : named.group(2);
        return new NodeInstaller(files, project, name, version, lock(files, name));
    }

    private static String lock(SourceFiles files, String name) {
        return (switch (name) {
                    case "pnpm" -> files.first("pnpm-lock.yaml");
                    case "yarn" -> files.first("yarn.lock");
                    default -> files.first("npm-shrinkwrap.json", "package-lock.json");
                })
                .orElse("");
    }

    /** Derives the version from the lock file, because these tools reject lock files of other versions. */
    private static String versionOfLock(SourceFiles files, String name) {
        return switch (name) {
            case "pnpm" ->
                switch (files.find("pnpm-lock.yaml", "^lockfileVersion: *['\"]?(\\d+)")
                        .orElse("")) {
                    case "5" -> "7";
                    case "6" -> "8";
                    default -> "10";
                };
            case "yarn" -> files.containsMatch("yarn.lock", "^__metadata:") ? "4" : "1";
            default -> "";
        };
    }

    String run(String script) {
        return name + " run " + script;
    }

    /**
     * Whether Yarn's Plug'n'Play is used. It has no node_modules, so only processes that Yarn starts find their
     * modules.
     */
    boolean resolvesModules() {
        return isModernYarn() && !files.containsMatch(".yarnrc.yml", "^nodeLinker: *['\"]?(node-modules|pnpm)");
    }

    boolean needsCompilerOrGit() {
        return files.has("binding.gyp")
                || project.origins()
                        .anyMatch(origin ->
                                origin.matches("(git\\+|git:|github:|gitlab:|bitbucket:).*|\\w[\\w.-]*/[\\w.-]+(#.*)?"))
                || Stream.of("node-gyp", "nan", "node-pty", "better-sqlite3", "sqlite3", "canvas", "prisma")
                        .anyMatch(project::uses);
    }

    /** Adds the install step. {@code tools} says whether the build or start may need development dependencies. */
    void describe(Recipe recipe, boolean tools) {
        boolean scripted =
                Stream.of("preinstall", "install", "postinstall", "prepare").anyMatch(project::hasScript);
        recipe.tools.add((name + " " + version).strip());
        recipe.caches.put("npm_config_cache", Recipe.CACHE + "/npm");
        recipe.caches.put("npm_config_update_notifier", "false");
        recipe.install = Recipe.chain(version.isEmpty() ? "" : fetchItself(), install(recipe, tools || scripted));
        boolean readsSources = scripted
                || project.root().has("workspaces")
                || project.root().has("pnpm")
                || project.uses("prisma")
                || files.first("pnpm-workspace.yaml", ".pnpmfile.cjs", "binding.gyp")
                        .isPresent()
                || files.hasFolder(".yarn")
                || project.origins().anyMatch(origin -> origin.matches("(file:|link:|portal:|patch:|\\.\\.?/).*"));
        if (!readsSources) {
            recipe.manifests = files.present("package.json", lock, ".npmrc", ".yarnrc", ".yarnrc.yml");
        }
    }

    private String fetchItself() {
        return "npm install --global --prefix " + Recipe.HOME + "/.local --prefer-offline "
                + (isModernYarn() ? "@yarnpkg/cli-dist" : name) + "@" + version;
    }

    private String install(Recipe recipe, boolean tools) {
        String frozen = lock.isEmpty() ? "" : " --frozen-lockfile";
        if (isModernYarn()) {
            recipe.environment.put("YARN_ENABLE_GLOBAL_CACHE", "false");
            recipe.environment.put("YARN_ENABLE_TELEMETRY", "false");
            recipe.caches.put("YARN_GLOBAL_FOLDER", Recipe.CACHE + "/yarn");
            return "yarn install" + (lock.isEmpty() ? "" : " --immutable");
        }
        return switch (name) {
            case "pnpm" ->
                "pnpm install" + frozen + " --prod=" + !tools + " --prefer-offline --store-dir " + Recipe.CACHE
                        + "/pnpm";
            case "yarn" ->
                "yarn install" + frozen + " --production=" + !tools + " --prefer-offline --cache-folder " + Recipe.CACHE
                        + "/yarn";
            default ->
                "npm " + (lock.isEmpty() ? "install" : "ci") + (tools ? " --include=dev" : " --omit=dev")
                        + " --prefer-offline --no-audit --no-fund";
        };
    }

    private boolean isModernYarn() {
        return name.equals("yarn") && !version.matches("[01](\\..*)?");
    }
}
