// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What will be done with a folder.
 *
 * @param file by which it was recognised
 * @param notes what its author should know
 * @param steps for a language; null where the folder has its own Dockerfile, or is web pages as it is
 * @param releaseCommand the {@code release} line of the Procfile; empty where there is none
 */
public record BuildPlan(
        SourceKind kind,
        String file,
        List<String> notes,
        @Nullable Steps steps,
        String releaseCommand) {
    /** A plan without a release command. */
    public BuildPlan(SourceKind kind, String file, List<String> notes, @Nullable Steps steps) {
        this(kind, file, notes, steps, "");
    }

    /**
     * The build of a language.
     *
     * @param tools language, version and the file that asks for it, tools: for people
     * @param install empty where there is nothing to fetch
     * @param build empty where there is nothing to build
     * @param start empty where the build writes web pages
     * @param singlePage whether those pages have a router in the browser
     * @param port 0 where it listens on none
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
