// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rooms of the house, as the root's pom.xml lists them, and their sources. */
final class Rooms {
    static final Path ROOT = Path.of(System.getProperty("statemesh.root"));
    /** All classes but those of tests. Reading them takes longer than all rules together. */
    static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("net.statemesh");

    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");
    private static final Pattern NAME = Pattern.compile("(?m)^  <artifactId>([^<]+)</artifactId>");

    private Rooms() {}

    /** Name to folder. */
    static Map<String, Path> all() {
        Map<String, Path> rooms = new TreeMap<>();
        for (String folder : matches(MODULE, ROOT.resolve("pom.xml"))) {
            Path room = ROOT.resolve(folder);
            rooms.put(matches(NAME, room.resolve("pom.xml")).getFirst(), room);
        }
        return rooms;
    }

    /** Files of Java that the product or a tool is made of, not those of tests. */
    static List<Path> sources(Path room) {
        Path sources = room.resolve("src/main/java");
        if (!Files.isDirectory(sources)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(sources)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> matches(Pattern pattern, Path file) {
        try {
            return pattern.matcher(Files.readString(file))
                    .results()
                    .map((MatchResult match) -> match.group(1))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
