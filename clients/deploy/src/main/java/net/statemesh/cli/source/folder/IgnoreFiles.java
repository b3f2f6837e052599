// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.folder;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.cli.source.IgnoreRules;

/**
 * The ignore files that apply to a folder. Git patterns apply from the repository's root, which may be above the
 * folder. Each file is read once. It is not thread-safe.
 */
final class IgnoreFiles {
    /** Excluded regardless of ignore files. */
    private static final IgnoreRules NEVER =
            IgnoreRules.NONE.andGit("", ".git\n.hg\n.svn\n.env\n".getBytes(StandardCharsets.UTF_8));

    /** Secrets and locally installed files, which a build does not get unless an ignore file negates the pattern. */
    private static final String USUALLY =
            ".env.*\n.envrc\nnode_modules\n.venv\n/venv\n__pycache__\n/target\n/.gradle\n";

    private final Path folder;
    private final SourceFolder.Origin origin;
    private final Path repository;
    private final IgnoreRules docker;
    private final byte[] own;
    private final Map<Path, IgnoreRules> gitByDirectory = new HashMap<>();
    private final Map<Path, IgnoreRules> rulesByDirectory = new HashMap<>();

    private IgnoreFiles(Path folder, SourceFolder.Origin origin, String defaults) {
        this.folder = folder;
        this.origin = origin;
        this.repository = origin == SourceFolder.Origin.WORKING_COPY ? repositoryOf(folder) : folder;
        this.docker = read(".containerignore")
                .or(() -> read(".dockerignore"))
                .map(IgnoreRules::docker)
                .orElse(IgnoreRules.NONE);
        this.own = read(".statemeshignore").orElse(new byte[0]);
        IgnoreRules rules = IgnoreRules.NONE.andGit(prefix(folder), defaults.getBytes(StandardCharsets.UTF_8));
        rules = with(rules, ".git/info/exclude", repository);
        for (Path above = repository;
                !above.equals(folder);
                above = above.resolve(above.relativize(folder).getName(0))) {
            rules = with(rules, ".gitignore", above);
        }
        gitByDirectory.put(folder, with(rules, ".gitignore", folder));
    }

    static IgnoreFiles ofBuild(Path folder, SourceFolder.Origin origin) {
        return new IgnoreFiles(folder, origin, USUALLY);
    }

    /**
     * A subfolder whose whole content Git ignores, as with {@code dist/*}, is the output of a build. The user has named
     * it, so only the patterns that select some of its files apply.
     */
    static IgnoreFiles ofSite(Path folder, SourceFolder.Origin origin) {
        IgnoreFiles files = new IgnoreFiles(folder, origin, "");
        String prefix = files.prefix(folder);
        IgnoreRules git = files.git(folder);
        if (!prefix.isEmpty() && git.leavesOut(prefix + "index.html", false)) {
            files.gitByDirectory.put(folder, git.withoutCatchAll(prefix));
        }
        return files;
    }

    /** Whether an entry below the folder is excluded, provided that its directory is not. */
    boolean leaveOut(Path entry, boolean isFolder) {
        String path = FolderListing.relative(folder, entry);
        return origin != SourceFolder.Origin.SELECTION
                && (NEVER.leavesOut(path, isFolder)
                        || rules(parent(entry)).leavesOut(FolderListing.relative(repository, entry), isFolder)
                        || (docker.leavesOut(path, isFolder) && !(isFolder && docker.hasExceptions())));
    }

    /** Whether an entry below the folder is excluded, by itself or with a directory above it. */
    boolean cover(Path entry, boolean isFolder) {
        return !entry.equals(folder) && (cover(parent(entry), true) || leaveOut(entry, isFolder));
    }

    private IgnoreRules rules(Path directory) {
        return rulesByDirectory.computeIfAbsent(directory, _ -> git(directory).andGit(prefix(folder), own));
    }

    private IgnoreRules git(Path directory) {
        IgnoreRules rules = gitByDirectory.get(directory);
        if (rules == null) {
            rules = with(git(parent(directory)), ".gitignore", directory);
            gitByDirectory.put(directory, rules);
        }
        return rules;
    }

    private IgnoreRules with(IgnoreRules rules, String file, Path directory) {
        return origin != SourceFolder.Origin.WORKING_COPY
                ? rules
                : SourceFolder.read(directory.resolve(file), repository)
                        .map(patterns -> rules.andGit(prefix(directory), patterns))
                        .orElse(rules);
    }

    private Optional<byte[]> read(String name) {
        return SourceFolder.read(folder.resolve(name), folder);
    }

    private String prefix(Path directory) {
        return directory.equals(repository) ? "" : FolderListing.relative(repository, directory) + "/";
    }

    private static Path parent(Path entry) {
        return Objects.requireNonNull(entry.getParent());
    }

    private static Path repositoryOf(Path folder) {
        for (Path above = folder; above != null; above = above.getParent()) {
            if (Files.exists(above.resolve(".git"))) {
                return above;
            }
        }
        return folder;
    }
}
