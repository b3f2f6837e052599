// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.build.SourceArchive;
import net.statemesh.cli.source.BuildPlan;
import net.statemesh.cli.source.SourceKind;
import net.statemesh.cli.source.folder.FileModes;
import net.statemesh.cli.source.folder.FolderListing;
import net.statemesh.cli.source.folder.SourceFolder;

/** Selects the files of a folder that a local build would read. Symbolic links are sent as links. */
record FolderArchive(Path folder) {
    SourceArchive of(BuildPlan plan, SourceFolder files, BuildSettings settings) throws IOException {
        if (plan.kind() != SourceKind.DOCKERFILE) {
            return new SourceArchive(
                    settings.detected(plan.kind(), null),
                    entries(
                            plan.steps() == null
                                    ? FolderListing.visible(folder)
                                    : files.kept().paths()),
                    true);
        }
        NavigableSet<String> paths = FolderListing.dockerContext(folder);
        // The builder applies the ignore file again, so that it can be sent a Dockerfile which that file excludes.
        FolderListing.dockerIgnoreFile(folder).ifPresent(paths::add);
        Path dockerfile = folder.resolve(plan.file()).toRealPath();
        if (dockerfile.startsWith(folder)) {
            String name = FolderListing.relative(folder, dockerfile);
            paths.add(name);
            return new SourceArchive(settings.detected(plan.kind(), name), entries(paths), true);
        }
        List<SourceArchive.Entry> entries = entries(paths);
        entries.add(file(SourceArchive.OUTSIDE_DOCKERFILE, dockerfile));
        return new SourceArchive(
                settings.detected(plan.kind(), "../" + SourceArchive.OUTSIDE_DOCKERFILE), entries, true);
    }

    private List<SourceArchive.Entry> entries(Collection<String> paths) throws IOException {
        List<SourceArchive.Entry> entries = new ArrayList<>();
        for (String path : paths) {
            Path file = folder.resolve(path);
            String name = SourceArchive.FOLDER + "/" + path;
            if (Files.isSymbolicLink(file)) {
                String separator = folder.getFileSystem().getSeparator();
                entries.add(new SourceArchive.Link(
                        name, Files.readSymbolicLink(file).toString().replace(separator, "/")));
            } else {
                entries.add(Files.isDirectory(file) ? new SourceArchive.Directory(name) : file(name, file));
            }
        }
        return entries;
    }

    private static SourceArchive.File file(String name, Path file) throws IOException {
        return new SourceArchive.File(name, FileModes.of(file), Files.size(file), () -> Files.newInputStream(file));
    }
}
