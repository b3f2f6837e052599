// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.git;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.source.Shell;
import net.statemesh.cli.source.SourceErrors;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.SystemProgram;

/**
 * A git remote that deploys what is pushed to it. It is a bare repository inside the project's own. Its hook accepts
 * main and master only after the commit is deployed, rejects other branches, and accepts tags without a deploy. There
 * is no server: the hook runs on this machine, as the user who pushes.
 */
public final class PushRemote {
    /** An update hook, because other git processes cannot yet read the commit during pre-receive. */
    private static final String HOOK = """
            #!/bin/sh
            # Written by `statemesh apps remote`; run that again to change it.
            case $1 in
              refs/heads/main | refs/heads/master) ;;
              refs/heads/*) echo "Only main and master are deployed: git push REMOTE ${1#refs/heads/}:main" >&2; exit 1 ;;
              *) exit 0 ;;
            esac
            case $3 in
              *[!0]*) ;;
              *) echo "A push deletes no application: statemesh apps delete NAME" >&2; exit 1 ;;
            esac
            cd @HERE@ && exec @COMMAND@ --git @REMOTE@"#$3:"@FOLDER@
            """;

    private static final String FAILED = "The remote cannot be added.";

    private final Git git;
    private final Path folder;

    /** {@code folder} is what a push deploys, and must be inside a repository. Only {@link #add} changes anything. */
    public PushRemote(Path folder) {
        this.git = new Git(folder);
        this.folder = folder;
    }

    /**
     * Adds the remote, or updates an existing one.
     *
     * @param deploy the deploy command, to which {@code --git} is appended
     */
    public void add(String name, List<String> deploy) throws IOException {
        List<String> outside = List.of("run it inside a git repository");
        Path common = folder.resolve(git.run(FAILED, outside, "rev-parse", "--git-common-dir"))
                .toRealPath();
        String subfolder = git.run(FAILED, outside, "rev-parse", "--show-prefix");
        Path bare = common.resolve("statemesh").resolve(name + ".git");
        SystemProgram.Result before = git.attempt("config", "--get", "remote." + name + ".url");
        if (before.succeeded() && !before.output().strip().endsWith("/statemesh/" + name + ".git")) {
            throw new StateMeshException(
                    SourceErrors.GIT,
                    "The repository has a remote '" + name + "' that points elsewhere.",
                    "--remote NAME",
                    "git remote remove " + name);
        }
        git.run(FAILED, List.of(), "init", "--quiet", "--bare", "--template=", bare.toString());
        Path hooks = Files.createDirectories(bare.resolve("hooks"));
        // A global hooks folder would let pushes through without a deploy.
        git.run(FAILED, List.of(), "--git-dir=" + bare, "config", "core.hooksPath", "hooks");
        git.run(FAILED, List.of(), "--git-dir=" + bare, "config", "receive.shallowUpdate", "true");
        Map<String, String> words = Map.of(
                "@HERE@", Shell.quoted(folder.toRealPath().toString()),
                "@REMOTE@",
                        Shell.quoted("./"
                                + folder.toRealPath()
                                        .relativize(
                                                bare)), // Relative, because a # in a parent folder would start the ref.
                "@COMMAND@", deploy.stream().map(Shell::quoted).collect(Collectors.joining(" ")),
                "@FOLDER@", Shell.quoted(subfolder));
        String hook = Pattern.compile("@[A-Z]+@")
                .matcher(HOOK)
                .replaceAll(place -> Matcher.quoteReplacement(words.get(place.group())));
        AtomicFile.replace(hooks.resolve("update"), hook.getBytes(StandardCharsets.UTF_8), AtomicFile.PROGRAM);
        git.run(FAILED, List.of(), "remote", before.succeeded() ? "set-url" : "add", name, bare.toString());
    }
}
