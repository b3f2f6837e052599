// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.git;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.source.BuildSpec;
import net.statemesh.cli.source.SourceErrors;
import net.statemesh.cli.source.folder.FileModes;
import net.statemesh.machine.OperatingSystem;
import net.statemesh.machine.SystemProgram;

/**
 * The files of one commit, including its submodules, and the Git LFS files below {@code folder}.
 *
 * @param folder the folder that the address selects
 * @param subject the first line of the commit's message
 */
public record GitCheckout(Path folder, String commit, String subject) {
    /** A credential helper that reads the environment, so that credentials appear in no argument list or file. */
    private static final String CREDENTIAL_HELPER =
            "!f() { [ \"$1\" != get ] || printf 'username=%s\\npassword=%s\\n' \"$STATEMESH_GIT_USER\" \"$STATEMESH_GIT_PASSWORD\"; }; f";

    public GitCheckout(Path folder, String commit) {
        this(folder, commit, "");
    }

    public static boolean isPossible() {
        try {
            return new Git(Path.of(".")).attempt("--version").succeeded();
        } catch (StateMeshException _) {
            return false;
        }
    }

    /**
     * Checks out an address into {@code work}, an empty folder that the caller removes.
     *
     * @param settings further git settings, each a key and a value
     */
    public static GitCheckout fetch(GitAddress address, Path work, List<List<String>> settings) throws IOException {
        Path files = Files.createDirectory(work.resolve("files"));
        Git git = new Git(files, variables(address, settings), address::masked);
        String failed = "'" + address + "' cannot be fetched.";
        List<String> next = List.of(
                "check the address, the branch, tag or commit after #, and that git can read it without a prompt");
        git.run(failed, next, "init", "--quiet", "--template=");
        git.run(
                failed,
                next,
                "remote",
                "add",
                "origin",
                "--",
                address.url().matches("[^:]*")
                        ? Path.of(address.url()).toAbsolutePath().toString()
                        : address.url());
        String ref = address.ref().isEmpty() ? "HEAD" : address.ref();
        String wanted = "FETCH_HEAD";
        SystemProgram.Result fetched = git.attempt("fetch", "--quiet", "--depth=1", "origin", ref);
        if (!fetched.succeeded() && !Git.isUnreachable(fetched)) {
            // Dumb HTTP servers do not support shallow fetches, and no server resolves an abbreviated commit.
            boolean commit = ref.matches("\\p{XDigit}{4,64}");
            fetched = git.attempt("fetch", "--quiet", "origin", commit ? "+refs/*:refs/all/*" : ref);
            wanted = commit ? ref : wanted;
        }
        if (fetched.errors().contains("terminal prompts disabled")) {
            throw new StateMeshException(
                    SourceErrors.GIT,
                    "'" + address + "' is private or does not exist, and no token was given.",
                    "check the address, and give a token that can read the repository");
        }
        git.outputOf(fetched, failed, next);
        String commit = git.run(failed, next, "rev-parse", "--verify", wanted + "^{commit}");
        git.run(failed, next, withPlainLineEnds("checkout", "--quiet", "--detach", commit));
        if (Files.exists(files.resolve(".gitmodules"))) {
            git.run(
                    "A submodule of " + failed,
                    next,
                    withPlainLineEnds("submodule", "--quiet", "update", "--init", "--recursive"));
        }
        String subject = git.run(
                failed,
                next,
                "log",
                "-1",
                "--no-show-signature",
                "--encoding=UTF-8",
                "--format=%<(" + BuildSpec.MAX_MESSAGE_CHARS + ",trunc)%s");
        Path folder = subfolder(address, files);
        LfsFiles.fetch(address, files, folder, LfsNetwork.ofThisMachine());
        // .git differs between fetches, and `COPY . .` would include it.
        Files.move(files.resolve(".git"), work.resolve("git"));
        normalize(files);
        return new GitCheckout(folder, commit, subject);
    }

    private static String[] withPlainLineEnds(String... arguments) {
        return Stream.concat(Stream.of("-c", "core.autocrlf=false", "-c", "core.eol=lf"), Stream.of(arguments))
                .toArray(String[]::new);
    }

    /** Undoes the user's umask, and removes the .git files of submodules, which break git commands in a build. */
    static void normalize(Path files) throws IOException {
        List<Path> all;
        try (Stream<Path> found = Files.walk(files)) {
            all = found.filter(file -> !Files.isSymbolicLink(file)).toList();
        }
        for (Path file : all) {
            if (file.endsWith(".git") && Files.isRegularFile(file)) {
                Files.delete(file);
            } else if (OperatingSystem.hasModes(file)) {
                Files.setPosixFilePermissions(
                        file,
                        PosixFilePermissions.fromString(FileModes.isExecutable(file) ? "rwxr-xr-x" : "rw-r--r--"));
            }
        }
    }

    private static Path subfolder(GitAddress address, Path files) throws IOException {
        Path folder = files.resolve(address.folder().replaceFirst("^/+", ""));
        if (!Files.isDirectory(folder) || !folder.toRealPath().startsWith(files.toRealPath())) {
            throw new StateMeshException(
                    SourceErrors.GIT,
                    "'" + address + "' names the folder '" + address.folder() + "', which the commit does not have.",
                    "name it from the top of the repository: URL#REF:FOLDER");
        }
        return folder;
    }

    static Map<String, String> variables(GitAddress address, List<List<String>> further) {
        // Git.isUnreachable needs English messages. Unlike LC_ALL, LANGUAGE does not change the character encoding.
        Map<String, String> variables = new HashMap<>(Map.of("GIT_TERMINAL_PROMPT", "0", "LANGUAGE", "en"));
        List<List<String>> settings = new ArrayList<>(further);
        if (!address.user().isEmpty() || !address.password().isEmpty()) {
            variables.put("STATEMESH_GIT_USER", address.user());
            variables.put("STATEMESH_GIT_PASSWORD", address.password());
            String server = "credential." + address.server();
            // With a password, disable the user's credential helpers, which would store it. Without one, they may
            // supply it.
            settings.add(
                    address.password().isEmpty()
                            ? List.of(server + ".username", address.user())
                            : List.of(server + ".helper", ""));
            settings.add(List.of(server + ".helper", CREDENTIAL_HELPER));
        }
        if (settings.isEmpty()) {
            return variables;
        }
        String inherited = System.getenv().getOrDefault("GIT_CONFIG_COUNT", "");
        int count = inherited.matches("\\d{1,4}") ? Integer.parseInt(inherited) : 0;
        for (List<String> setting : settings) {
            variables.put("GIT_CONFIG_KEY_" + count, setting.getFirst());
            variables.put("GIT_CONFIG_VALUE_" + count, setting.getLast());
            count++;
        }
        variables.put("GIT_CONFIG_COUNT", String.valueOf(count));
        return variables;
    }
}
