// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import net.statemesh.builder.rootfs.FileState;
import net.statemesh.builder.rootfs.RootFolder;
import net.statemesh.builder.rootfs.Trees;
import net.statemesh.builder.rootfs.Unpacker;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.build.SourceArchive;
import net.statemesh.cli.local.LocalFolder;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which files and modes of an upload and of a checkout reach a build. The expected ones are those of buildah. */
class IgnoreFilesTest {
    @TempDir
    Path folder;

    @TempDir
    Path pod;

    @BeforeEach
    void writeTheSources() throws IOException {
        Files.writeString(folder.resolve("Dockerfile"), "FROM scratch\nCOPY . /\n");
        for (String name : List.of("a/1", "a/2", "a/3", "a/4", "a/5", "d/x", "top")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), "");
        }
    }

    @Test
    void patternsAreCleanedLikePaths() throws IOException {
        Files.writeString(
                folder.resolve(".dockerignore"),
                "\uFEFFa//1\r\na/./2\nd/../a/3\nd/.\n../a/4\n/../a/5\n/*ocker*\ntop\n!./top\n");

        assertContext("/a", "/a/4", "/a/5", "/top");
    }

    @Test
    void ignoreFileOfTheDockerfileReplacesThatOfTheFolder() throws IOException {
        Files.writeString(folder.resolve(".dockerignore"), "top");
        Files.writeString(folder.resolve("Dockerfile.containerignore"), "d");
        Files.writeString(folder.resolve("Dockerfile.dockerignore"), "a\n*ocker*");

        assertContext("/d", "/d/x", "/top");
    }

    @Test
    void uploadKeepsTheModesOfFolders() throws IOException {
        Files.setAttribute(Files.createDirectory(folder.resolve("uploads")), "unix:mode", 0777);
        Files.setAttribute(folder.resolve("d"), "unix:mode", 0700);

        upload();

        assertThat(Trees.describe(new RootFolder(pod.resolve(SourceArchive.FOLDER))))
                .containsEntry("/uploads", "777/")
                .containsEntry("/d", "700/");
    }

    private SourceArchive upload() throws IOException {
        LocalFolder source = LocalFolder.of(folder);
        SourceArchive archive = source.archive(new BuildRequest("shop", "web", source, BuildSettings.DEFAULT, null));
        ByteArrayOutputStream upload = new ByteArrayOutputStream();
        archive.writeTo(upload);
        Unpacker.archive(saveAsCurrentUser(upload.toByteArray()), new RootFolder(pod), "");
        return archive;
    }

    /** The entries of an upload belong to root, so an ordinary user can unpack them only with another owner. */
    private Path saveAsCurrentUser(byte[] upload) throws IOException {
        FileState own = FileState.of(pod);
        Path file = pod.resolve("upload.tar");
        try (TarArchiveInputStream in = new TarArchiveInputStream(new ByteArrayInputStream(upload));
                TarArchiveOutputStream out = new TarArchiveOutputStream(Files.newOutputStream(file))) {
            for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                entry.setIds(own.uid(), own.gid());
                out.putArchiveEntry(entry);
                in.transferTo(out);
                out.closeArchiveEntry();
            }
        }
        return file;
    }

    private void assertContext(String... expected) throws IOException {
        SourceArchive archive = upload();
        Path uploaded = pod.resolve(SourceArchive.FOLDER);

        assertThat(uploaded.resolve("a/1")).doesNotExist();
        assertThat(context(uploaded, Objects.requireNonNull(archive.settings().dockerfile())))
                .containsExactly(expected);
        assertThat(context(folder, "Dockerfile")).containsExactly(expected);
    }

    private static Set<String> context(Path files, String dockerfile) throws IOException {
        return Trees.describe(PodEngine.deleteIgnored(files, files.resolve(dockerfile)))
                .keySet();
    }
}
