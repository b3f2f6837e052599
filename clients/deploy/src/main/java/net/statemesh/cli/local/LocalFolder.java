// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuildSource;
import net.statemesh.cli.build.FetchedCommit;
import net.statemesh.cli.build.SourceArchive;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.source.folder.SourceFolder;
import net.statemesh.cli.source.git.GitAddress;
import net.statemesh.cli.source.git.GitCheckout;
import net.statemesh.images.ImageErrors;
import org.jspecify.annotations.Nullable;

/**
 * Source code on this machine's disk.
 *
 * @param description what messages call it
 * @param boundary a folder that the Dockerfile must be in, because in untrusted sources it can be a link to any
 *     file of this machine; null for the user's own folder
 * @param commit the commit that was checked out, or empty
 */
public record LocalFolder(
        Path path,
        SourceFolder.Origin origin,
        String description,
        @Nullable Path boundary,
        String commit) implements BuildSource.Folder {
    public LocalFolder(Path path, SourceFolder.Origin origin, String description, @Nullable Path boundary) {
        this(path, origin, description, boundary, "");
    }

    public static LocalFolder of(Path path) {
        return new LocalFolder(path, SourceFolder.Origin.WORKING_COPY, path.toString(), null);
    }

    /** Checks out a commit into the empty folder {@code work}, which the caller removes. */
    public static LocalFolder fetch(
            GitAddress address, Path work, List<List<String>> gitSettings, DeployListener listener) throws IOException {
        GitCheckout checkout = GitCheckout.fetch(address, work, gitSettings);
        listener.done(new FetchedCommit(checkout.commit(), checkout.subject()).line(address.url()));
        return new LocalFolder(
                checkout.folder(), SourceFolder.Origin.COMMIT, address.toString(), work, checkout.commit());
    }

    @Override
    public String name() {
        return BuildSource.nameFrom(
                Objects.toString(path.toAbsolutePath().normalize().getFileName(), ""));
    }

    @Override
    public SourceArchive archive(BuildRequest request) {
        FolderBuild build = new FolderBuild(this, request);
        try {
            return new FolderArchive(path.toRealPath()).of(build.plan(), build.files(), request.settings());
        } catch (IOException e) {
            throw notPrepared(this, e);
        }
    }

    SourceFolder files() {
        return new SourceFolder(path, origin);
    }

    String dockerfile(String name) {
        Path file = path.resolve(name);
        try {
            if (!Files.isRegularFile(file)
                    || (boundary != null && !file.toRealPath().startsWith(boundary.toRealPath()))) {
                throw new StateMeshException(
                        ImageErrors.FOLDER,
                        "The Dockerfile '" + name + "' is not a file in '" + this + "'.",
                        "--dockerfile FILE, relative to that folder");
            }
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw notPrepared(this, e);
        }
    }

    static StateMeshException notPrepared(BuildSource source, IOException cause) {
        return new StateMeshException(
                CliErrors.LOCAL_FILE,
                "The files of '" + source + "' cannot be made ready for the build.",
                List.of(String.valueOf(cause)),
                List.of("check their permissions, and the free space in " + System.getProperty("java.io.tmpdir")),
                cause);
    }

    @Override
    public String toString() {
        return description;
    }
}
