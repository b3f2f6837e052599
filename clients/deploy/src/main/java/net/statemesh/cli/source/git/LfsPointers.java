// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.git;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.source.PlanText;
import net.statemesh.cli.source.SourceErrors;

/** Recognizes the small files that Git LFS leaves in place of the content that it has not fetched. */
public final class LfsPointers {
    private static final int MAX_BYTES = 1024;

    /** The group {@code rest} matches a pointer that is damaged or needs an extension of git-lfs. */
    private static final Pattern POINTER =
            Pattern.compile("(?s)(?:\\xEF\\xBB\\xBF)?\\s*version https://(?:git-lfs|hawser)\\.github\\.com/spec/v1\\s+"
                    + "(?:oid sha256:([0-9a-f]{64})\\s+size (\\d{1,13})\\s*|(?<rest>.*))");

    private LfsPointers() {}

    /** Throws if one of the {@code paths} below {@code folder} is a pointer. */
    public static void refuse(Path folder, Collection<String> paths) throws IOException {
        for (String path : paths) {
            if (read(folder.resolve(path)).isPresent()) {
                throw new StateMeshException(
                        SourceErrors.GIT,
                        "'" + PlanText.printable(path) + "' is a Git LFS pointer, so the build would lack its content.",
                        "git lfs pull",
                        "exclude the file in .dockerignore or .statemeshignore");
            }
        }
    }

    static Optional<LfsFiles.Pointer> read(Path file) throws IOException {
        if (!Files.isRegularFile(file, NOFOLLOW_LINKS) || Files.size(file) >= MAX_BYTES) {
            return Optional.empty();
        }
        Matcher pointer = POINTER.matcher(Files.readString(file, ISO_8859_1));
        if (!pointer.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                pointer.group("rest") == null
                        ? new LfsFiles.Pointer(file, pointer.group(1), Long.parseLong(pointer.group(2)))
                        : new LfsFiles.Pointer(file, "", 0));
    }
}
