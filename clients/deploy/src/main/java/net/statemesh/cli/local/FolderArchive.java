// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.build.SourceArchive;
import net.statemesh.cli.source.BuildPlan;
import net.statemesh.cli.source.SourceKind;
import net.statemesh.cli.source.folder.FileModes;
import net.statemesh.cli.source.folder.FolderListing;
import net.statemesh.cli.source.folder.SourceFolder;

/** Selects the files of a folder that a local build would read. Symbolic and hard links are sent as links. */
record FolderArchive(Path folder) {
    private static final int STICKY = 01000;

    SourceArchive of(BuildPlan plan, SourceFolder files, BuildSettings settings) throws IOException {
        if (plan.kind() != SourceKind.DOCKERFILE) {
            return new SourceArchive(settings.detected(plan.kind(), null), entries(paths(plan, files)), true);
        }
        NavigableSet<String> paths = paths(plan, files);
        // The builder applies the ignore file again, so that it can be sent a Dockerfile which that file excludes.
        Optional<Path> ownRules = FolderListing.ownIgnoreFile(folder.resolve(plan.file()));
        if (ownRules.isEmpty()) {
            FolderListing.dockerIgnoreFile(folder).ifPresent(paths::add);
        }
        Path dockerfile = folder.resolve(plan.file()).toRealPath();
        // A Dockerfile and its own ignore file are sent beside the folder, because either can be a link.
        if (dockerfile.startsWith(folder)
                && ownRules.isEmpty()
                && FolderListing.ownIgnoreFile(dockerfile).isEmpty()) {
            String name = FolderListing.relative(folder, dockerfile);
            paths.add(name);
            return new SourceArchive(settings.detected(plan.kind(), name), entries(paths), true);
        }
        List<SourceArchive.Entry> entries = entries(paths);
        entries.add(file(SourceArchive.OUTSIDE_DOCKERFILE, dockerfile));
        if (ownRules.isPresent()) {
            entries.add(file(SourceArchive.OUTSIDE_DOCKERFILE + ".dockerignore", ownRules.get()));
        }
        return new SourceArchive(
                settings.detected(plan.kind(), "../" + SourceArchive.OUTSIDE_DOCKERFILE), entries, true);
    }

    /** Lists what the build reads. */
    NavigableSet<String> paths(BuildPlan plan, SourceFolder files) throws IOException {
        if (plan.kind() == SourceKind.DOCKERFILE) {
            return FolderListing.dockerContext(folder, folder.resolve(plan.file()));
        }
        return plan.steps() == null
                ? FolderListing.visible(folder, files::withholds)
                : new TreeSet<>(files.kept().paths());
    }

    private List<SourceArchive.Entry> entries(Collection<String> paths) throws IOException {
        List<SourceArchive.Entry> entries = new ArrayList<>();
        Map<Object, String> namesByFile = new HashMap<>();
        for (String path : paths) {
            Path file = folder.resolve(path);
            String name = SourceArchive.FOLDER + "/" + path;
            if (Files.isSymbolicLink(file)) {
                String separator = folder.getFileSystem().getSeparator();
                entries.add(new SourceArchive.Link(
                        name, Files.readSymbolicLink(file).toString().replace(separator, "/")));
            } else if (Files.isDirectory(file)) {
                entries.add(new SourceArchive.Directory(name, mode(file)));
            } else {
                Object key =
                        Files.readAttributes(file, BasicFileAttributes.class).fileKey();
                String first = hasHardLinks(file) ? namesByFile.putIfAbsent(key, name) : null;
                entries.add(first == null ? file(name, file) : new SourceArchive.HardLink(name, first));
            }
        }
        return entries;
    }

    private static SourceArchive.File file(String name, Path file) throws IOException {
        return new SourceArchive.File(name, mode(file), Files.size(file), () -> Files.newInputStream(file));
    }

    /** buildah keeps the sticky bit of a source file, and clears its set-user-ID and set-group-ID bits. */
    private static int mode(Path file) throws IOException {
        return FileModes.of(file) | (isUnix(file) ? (int) Files.getAttribute(file, "unix:mode") & STICKY : 0);
    }

    private static boolean hasHardLinks(Path file) throws IOException {
        return isUnix(file) && (int) Files.getAttribute(file, "unix:nlink") > 1;
    }

    private static boolean isUnix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix");
    }
}
