// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes how a source folder will be built.
 *
 * @param file the file by which its kind was recognised
 * @param notes hints for the user
 * @param steps the language build, or null if the folder has a Dockerfile or is a ready static site
 * @param releaseCommand the Procfile's {@code release} line, or empty
 */
public record BuildPlan(
        SourceKind kind,
        String file,
        List<String> notes,
        @Nullable Steps steps,
        String releaseCommand) {
    public BuildPlan(SourceKind kind, String file, List<String> notes, @Nullable Steps steps) {
        this(kind, file, notes, steps, "");
    }

    /**
     * The steps of a language build.
     *
     * @param tools a display text with the language, its version, the file that requests it, and the tools
     * @param install empty if there are no dependencies to fetch
     * @param build empty if there is nothing to build
     * @param start empty if the build produces a static site
     * @param singlePage whether that site uses client-side routing
     * @param port 0 if the application does not listen on one
     */
    public record Steps(
            String tools,
            String buildImage,
            String baseImage,
            String install,
            String build,
            String start,
            boolean singlePage,
            int port,
            String dockerfile) {
        public boolean writesPages() {
            return start.isEmpty();
        }
    }
}
