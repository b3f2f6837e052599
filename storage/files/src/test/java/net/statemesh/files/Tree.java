// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** A file system by relative paths. Each operation opens and closes its file. */
interface Tree {
    /** The offset that appends. */
    long END = -1;

    /** Creates the file if it does not exist. */
    void write(String path, long offset, byte[] data) throws IOException;

    void resize(String path, long size) throws IOException;

    void mkdir(String path) throws IOException;

    void link(String existing, String path) throws IOException;

    void rename(String from, String to) throws IOException;

    void remove(String path) throws IOException;

    byte[] read(String path) throws IOException;

    int links(String path) throws IOException;

    /** Returns empty for a file. */
    Optional<List<String>> list(String path) throws IOException;

    /** Returns a line for each file and directory at or below a path. */
    default List<String> describe(String path) throws IOException {
        Optional<List<String>> names = list(path);
        if (names.isEmpty()) {
            byte[] content = read(path);
            return List.of("%s: %d bytes, hash %x, %d links"
                    .formatted(path, content.length, Arrays.hashCode(content), links(path)));
        }
        List<String> lines = new ArrayList<>(List.of(path + "/"));
        for (String name : names.get().stream().sorted().toList()) {
            lines.addAll(describe(path.isEmpty() ? name : path + "/" + name));
        }
        return Collections.unmodifiableList(lines);
    }
}
