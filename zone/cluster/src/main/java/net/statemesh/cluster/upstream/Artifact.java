// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.upstream;

import java.net.URI;
import java.util.List;

/**
 * A file with a known checksum: one executable, or a {@code .tar.gz} archive of several.
 *
 * @param source an {@code https} or {@code file} URI
 */
record Artifact(URI source, String sha256, List<String> programs) {
    boolean isArchive() {
        return source.getPath().endsWith(".tar.gz");
    }
}
