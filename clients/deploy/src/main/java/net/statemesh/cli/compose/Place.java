// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.nio.file.Path;

/**
 * Where something is written.
 *
 * @param line counted from 1; 0 for the file as a whole
 * @param path {@code services.web.ports[0]}
 * @param folder that relative paths written there start from
 */
public record Place(String file, int line, String path, Path folder) {
    Place field(String name, int at) {
        return new Place(file, at, path.isEmpty() ? name : path + "." + name, folder);
    }

    Place item(int index, int at) {
        return new Place(file, at, path + "[" + index + "]", folder);
    }

    @Override
    public String toString() {
        return file + (line > 0 ? ":" + line : "") + (path.isEmpty() ? "" : ": " + path);
    }
}
