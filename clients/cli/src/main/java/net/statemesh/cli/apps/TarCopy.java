// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.cli.source.folder.FileModes;
import net.statemesh.machine.OperatingSystem;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Packs files as a tar stream, with their permissions, dates and links. */
final class TarCopy {
    private static final int PERMISSIONS = 07777;

    private TarCopy() {}

    static long count(Path local) throws IOException {
        try (Stream<Path> files = Files.walk(local.toRealPath())) {
            return files.filter(TarCopy::isRegular).count();
        }
    }

    /** Archives a file or folder under its own name. If {@code local} itself is a symbolic link, it is followed. */
    static void pack(Path local, OutputStream out) throws IOException {
        // Use GNU long names, because busybox does not read the POSIX ones.
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out, "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
            Path name = local.toAbsolutePath().normalize().getFileName();
            Path top = name == null ? Path.of("") : name;
            Path base = local.toRealPath();
            List<Path> all;
            try (Stream<Path> files = Files.walk(base)) {
                all = files.filter(file -> isRegular(file)
                                || Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
                                || Files.isSymbolicLink(file))
                        .sorted()
                        .toList();
            }
            for (Path file : all) {
                add(tar, file, top.resolve(base.relativize(file)).toString());
            }
        }
    }

    private static void add(TarArchiveOutputStream tar, Path file, String name) throws IOException {
        if (Files.isSymbolicLink(file)) {
            TarArchiveEntry link = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
            link.setLinkName(Files.readSymbolicLink(file).toString());
            link.setLastModifiedTime(Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS));
            tar.putArchiveEntry(link);
        } else {
            TarArchiveEntry entry = new TarArchiveEntry(file.toFile(), name);
            entry.setIds(0, 0);
            entry.setNames("", "");
            entry.setMode(
                    OperatingSystem.hasModes(file)
                            ? (int) Files.getAttribute(file, "unix:mode") & PERMISSIONS
                            : FileModes.of(file));
            tar.putArchiveEntry(entry);
            if (isRegular(file)) {
                Files.copy(file, tar);
            }
        }
        tar.closeArchiveEntry();
    }

    private static boolean isRegular(Path file) {
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
    }
}
