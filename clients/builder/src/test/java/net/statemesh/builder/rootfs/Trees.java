// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.rootfs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Describes folders for comparison. */
public final class Trees {
    private Trees() {}

    /** Maps each path to its mode, and its content or link target. */
    public static SortedMap<String, String> describe(RootFolder root) throws IOException {
        SortedMap<String, String> tree = new TreeMap<>();
        for (Map.Entry<Path, FileState> file : Snapshot.of(root).files().entrySet()) {
            FileState state = file.getValue();
            tree.put(
                    root.nameOf(file.getKey()),
                    state.isLink()
                            ? "-> " + Files.readSymbolicLink(file.getKey())
                            : Integer.toOctalString(state.permissions())
                                    + (state.isFile()
                                            ? " " + new String(Files.readAllBytes(file.getKey()), UTF_8)
                                            : "/"));
        }
        return tree;
    }
}
