// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.git;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import net.statemesh.machine.SystemProgram;

/** A repository of a test, with the branch main. */
public record Repository(Path folder) {
    public static Repository in(Path folder) throws Exception {
        Repository repository = new Repository(Files.createDirectories(folder));
        repository.git("init", "--quiet", "--initial-branch=main");
        return repository;
    }

    /** Gives the commit's name. */
    public String commit(String path, String text) throws Exception {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
        git("add", "--all");
        git(
                "-c",
                "user.name=test",
                "-c",
                "user.email=test@localhost",
                "-c",
                "commit.gpgsign=false",
                "commit",
                "--quiet",
                "--message=" + path);
        return git("rev-parse", "HEAD");
    }

    public String git(String... arguments) throws Exception {
        SystemProgram.Result result = attempt(arguments);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output().strip();
    }

    public SystemProgram.Result attempt(String... arguments) throws Exception {
        return SystemProgram.of(Stream.concat(Stream.of("git", "-C", folder.toString()), Stream.of(arguments))
                        .toList())
                .run();
    }
}
