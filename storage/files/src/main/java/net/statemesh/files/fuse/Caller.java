// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The process behind a request. If a file system allows idmapped mounts, only requests that create a file name their user. */
final class Caller {
    private static final int UNKNOWN_USER = -1;

    private Caller() {}

    /** Returns whether the caller is root in its own user namespace. */
    static boolean isRoot(Incoming request) {
        if (request.uid() != UNKNOWN_USER) {
            return request.uid() == 0;
        }
        Path process = Path.of("/proc", Integer.toString(request.pid()));
        try {
            return column(process.resolve("status"), "Uid:", 4).equals(column(process.resolve("uid_map"), "0", 1));
        } catch (IOException _) {
            return false;
        }
    }

    private static String column(Path table, String row, int index) throws IOException {
        return Stream.of(Files.readString(table, ISO_8859_1).split("\n", -1))
                .map(line -> line.strip().split("\\s+", -1))
                .filter(fields -> fields[0].equals(row))
                .map(fields -> fields[index])
                .findFirst()
                .orElseThrow(() -> new IOException(table + " has no row " + row));
    }
}
