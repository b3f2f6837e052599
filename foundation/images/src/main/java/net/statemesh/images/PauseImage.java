// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.nio.file.Path;

/** Builds the image that holds a pod's namespaces. It runs catatonit in pause mode, which also reaps orphans. */
public final class PauseImage {
    /** The image's name in the zone's registry. */
    public static final String REFERENCE = "statemesh/pause:1";

    static final Path CATATONIT = Path.of("/usr/bin/catatonit");
    static final String CATATONIT_PACKAGE = "catatonit";

    private PauseImage() {}

    public static OciImage build() {
        return new ImageBuilder()
                .file("/pause", HostProgram.statically(CATATONIT, CATATONIT_PACKAGE), 0755)
                .entrypoint("/pause", "-P")
                .user("65535:65535")
                .build();
    }
}
