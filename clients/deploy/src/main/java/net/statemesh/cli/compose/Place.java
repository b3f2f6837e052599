// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.nio.file.Path;

/**
 * A location in a compose file.
 *
 * @param line counted from 1, or 0 for the whole file
 * @param path the field, such as {@code services.web.ports[0]}
 * @param folder the base of relative paths that are written there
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
