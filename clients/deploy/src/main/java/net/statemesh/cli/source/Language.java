// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Recognises and builds the projects of one language. Implementations are stateless and shared by all threads. They
 * read only through {@link SourceFiles}, and return a new recipe each time.
 */
interface Language {
    SourceKind kind();

    /** Returns the files in a project's root that indicate this language, most specific first. */
    List<String> markers();

    /** Returns a regular expression for the executables with which its start commands begin. */
    String programs();

    /**
     * Returns the build recipe. Throws {@link SourceErrors#NO_START} if it must detect the start command and cannot.
     *
     * @param marker the file that {@link #marker} found
     * @param start the command from the project or the user; empty if none is needed, or null to detect it
     */
    Recipe recipe(SourceFiles files, String marker, @Nullable String start);

    default Optional<String> marker(SourceFiles files) {
        return markers().stream().filter(files::has).findFirst();
    }
}
