// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import java.nio.file.Path;

/** Paths as people write them. */
final class HomePath {
    private HomePath() {}

    /** As a shell reads them whose {@code ~} is {@code home}. */
    static String shorten(Path path, Path home) {
        return path.startsWith(home) && home.getNameCount() > 0 ? "~/" + home.relativize(path) : path.toString();
    }
}
