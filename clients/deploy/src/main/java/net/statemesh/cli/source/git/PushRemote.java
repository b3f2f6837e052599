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
 * A git remote that deploys what is pushed to it: a bare repository inside the project's own, whose hook lets a branch move only once
 * its commit serves. No server is in between, so the build runs on this machine, with the rights of whoever pushes.
 */
public final class PushRemote {
    /** Not pre-receive: only now can another git read the commit. */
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

    /** @param folder inside a repository; this part of each commit is deployed */
    public PushRemote(Path folder) {
        this.git = new Git(folder);
        this.folder = folder;
    }

    /**
     * Adds the remote, or changes what the one of that name deploys.
     *
     * @param deploy the command that deploys, to which {@code --git} is added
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
                    "The repository has a remote '" + name + "' that leads elsewhere.",
                    List.of(),
                    List.of("--remote NAME", "git remote remove " + name));
        }
        git.run(FAILED, List.of(), "init", "--quiet", "--bare", "--template=", bare.toString());
        Path hooks = Files.createDirectories(bare.resolve("hooks"));
        // a folder of hooks for all of a person's repositories would let pushes pass undeployed
        git.run(FAILED, List.of(), "--git-dir=" + bare, "config", "core.hooksPath", "hooks");
        git.run(FAILED, List.of(), "--git-dir=" + bare, "config", "receive.shallowUpdate", "true");
        Map<String, String> words = Map.of(
                "@HERE@", Shell.quoted(folder.toRealPath().toString()),
                "@REMOTE@",
                        Shell.quoted(
                                "./" + folder.toRealPath().relativize(bare)), // a # further up would begin the commit
                "@COMMAND@", deploy.stream().map(Shell::quoted).collect(Collectors.joining(" ")),
                "@FOLDER@", Shell.quoted(subfolder));
        String hook = Pattern.compile("@[A-Z]+@")
                .matcher(HOOK)
                .replaceAll(place -> Matcher.quoteReplacement(words.get(place.group())));
        AtomicFile.replace(hooks.resolve("update"), hook.getBytes(StandardCharsets.UTF_8), AtomicFile.PROGRAM);
        git.run(FAILED, List.of(), "remote", before.succeeded() ? "set-url" : "add", name, bare.toString());
    }
}
