// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.folder;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import net.statemesh.machine.OperatingSystem;

/** The Unix mode that a local file gets in a container. */
public final class FileModes {
    public static final int EXECUTABLE = 0755;
    public static final int READABLE = 0644;

    private FileModes() {}

    /** Windows has no executable bit, so there a file is executable if it begins like a script or a Linux program. */
    public static int of(Path file) throws IOException {
        if (OperatingSystem.hasModes(file)) {
            String letters = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
            return Integer.parseInt(letters.replaceAll("[rwx]", "1").replace('-', '0'), 2);
        }
        if (Files.isDirectory(file)) {
            return EXECUTABLE;
        }
        try (InputStream content = Files.newInputStream(file)) {
            String start = new String(content.readNBytes(4), StandardCharsets.ISO_8859_1);
            return start.startsWith("#!") || start.equals("\177ELF") ? EXECUTABLE : READABLE;
        }
    }

    public static boolean isExecutable(Path file) throws IOException {
        return (of(file) & 0100) != 0;
    }
}
