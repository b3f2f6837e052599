// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How projects of one language are recognised and built. */
interface Language {
    SourceKind kind();

    /** Files at the top of a project that tell of it, the most telling first. */
    List<String> markers();

    /** Programs with which its start commands begin, as a regular expression. */
    String programs();

    /**
     * Throws {@link SourceErrors#NO_START} where it has to find the start command and cannot.
     *
     * @param marker the first of {@link #markers} that is there
     * @param start the command that the project or the person has given; empty: none is needed; null: it is to be found
     */
    Recipe recipe(SourceFiles files, String marker, @Nullable String start);

    default Optional<String> marker(SourceFiles files) {
        return markers().stream().filter(files::has).findFirst();
    }
}
