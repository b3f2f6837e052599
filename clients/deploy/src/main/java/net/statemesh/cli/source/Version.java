// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;

/**
 * The version of a language that a project gets.
 *
 * @param number as the tags of images have it: {@code 22}, {@code 3.12}, {@code 3.3.6}
 * @param file that asks for it; empty where none does
 */
record Version(String number, String file) {
    /** What a file says: one version or a range. */
    record Wish(String file, String text) {
        /** The first line that is no comment, of a file such as {@code .nvmrc}. */
        static Optional<Wish> in(SourceFiles files, String file) {
            return files.find(file, "^\\h*([^#\\s][^#\\n]*)").map(text -> new Wish(file, text.strip()));
        }

        /** As asdf and mise keep it. */
        static Optional<Wish> ofTool(SourceFiles files, String tool) {
            return at(files, ".tool-versions", "^\\h*(?:" + tool + ")\\h+([^#\\s]+)");
        }

        static Optional<Wish> at(SourceFiles files, String file, String regex) {
            return files.find(file, regex).map(text -> new Wish(file, text));
        }

        static Optional<Wish> at(String file, JsonNode value) {
            return Optional.of(new Wish(file, value.asText().strip()))
                    .filter(wish -> !wish.text().isEmpty());
        }

        Wish without(String regex) {
            return new Wish(file, text.replaceAll(regex, ""));
        }
    }

    /** @param lines of releases, the one for projects that ask for none first, then as they are preferred */
    static Version choose(Optional<Wish> wish, List<String> lines) {
        if (wish.isEmpty()) {
            return new Version(lines.getFirst(), "");
        }
        Wish asked = wish.get();
        return VersionRange.parse(asked.text(), asked.file().equals("composer.json"))
                .flatMap(range -> range.best(lines))
                .map(number -> new Version(number, asked.file()))
                .orElseThrow(() -> unknown(asked, lines.getFirst()));
    }

    static StateMeshException unknown(Wish wish, String example) {
        return SourceErrors.malformed(
                wish.file(),
                "asks for version '" + wish.text() + "': it must be an existing version, such as " + example,
                "write such a version there; --base-image REF then takes any other image");
    }

    /** Whether it is older than {@code other}. */
    boolean isBefore(String other) {
        return Arrays.compare(VersionRange.parts(number), VersionRange.parts(other)) < 0;
    }

    @Override
    public String toString() {
        return number + " (" + (file.isEmpty() ? "the default" : file) + ")";
    }
}
