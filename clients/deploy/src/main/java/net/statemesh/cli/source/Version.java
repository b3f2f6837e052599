// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;

/**
 * The language version that is chosen for a project.
 *
 * @param number as in image tags: {@code 22}, {@code 3.12}, {@code 3.3.6}
 * @param file the file that requests it, or empty for the default
 */
record Version(String number, String file) {
    /** A version or range that a file requests. */
    record Constraint(String file, String text) {
        /** Reads the first non-comment line of a file such as {@code .nvmrc}. */
        static Optional<Constraint> in(SourceFiles files, String file) {
            return files.find(file, "^\\h*([^#\\s][^#\\n]*)").map(text -> new Constraint(file, text.strip()));
        }

        /** Reads the {@code .tool-versions} file of asdf and mise. */
        static Optional<Constraint> ofTool(SourceFiles files, String tool) {
            return at(files, ".tool-versions", "^\\h*(?:" + tool + ")\\h+([^#\\s]+)");
        }

        static Optional<Constraint> at(SourceFiles files, String file, String regex) {
            return files.find(file, regex).map(text -> new Constraint(file, text));
        }

        static Optional<Constraint> at(String file, JsonNode value) {
            return Optional.of(new Constraint(file, value.asText().strip()))
                    .filter(wish -> !wish.text().isEmpty());
        }

        Constraint without(String regex) {
            return new Constraint(file, text.replaceAll(regex, ""));
        }
    }

    /** Chooses a version. {@code lines} are release lines in order of preference, and the first is the default. */
    static Version choose(Optional<Constraint> wish, List<String> lines) {
        if (wish.isEmpty()) {
            return new Version(lines.getFirst(), "");
        }
        Constraint asked = wish.get();
        return VersionRange.parse(asked.text(), asked.file().equals("composer.json"))
                .flatMap(range -> range.best(lines))
                .map(number -> new Version(number, asked.file()))
                .orElseThrow(() -> unknown(asked, lines.getFirst()));
    }

    static StateMeshException unknown(Constraint wish, String example) {
        return SourceErrors.malformed(
                wish.file(),
                "asks for version '" + wish.text() + "': it must be an existing version, such as " + example,
                "write such a version there; --base-image REF then takes any other image");
    }

    boolean isBefore(String other) {
        return Arrays.compare(VersionRange.parts(number), VersionRange.parts(other)) < 0;
    }

    @Override
    public String toString() {
        return number + " (" + (file.isEmpty() ? "the default" : file) + ")";
    }
}
