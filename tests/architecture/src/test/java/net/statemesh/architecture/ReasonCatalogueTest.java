// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.statemesh.api.Reason;
import org.junit.jupiter.api.Test;

/** docs/reference/reasons.md lists every reason that the sources can give, and no other but Kubernetes' own; the sources give every reason that there is. */
class ReasonCatalogueTest {
    private static final Path PAGE = Rooms.ROOT.resolve("docs/reference/reasons.md");
    private static final String OF_KUBERNETES = "## Reasons of Kubernetes";
    private static final Pattern ROW = Pattern.compile("^\\| `(\\w+)` \\|", Pattern.MULTILINE);
    /** The modules that can give a reason. The deploy library is left out, because it only reads them. */
    private static final List<String> MODULES = List.of(
            "api zone node network ingress billing capacity cli host services control components node-join lifecycle launcher"
                    .split(" "));

    @Test
    void everyReasonIsInThePageOnceAndThePageHasNoOther() throws IOException {
        Matcher row = ROW.matcher(Files.readString(PAGE).split(OF_KUBERNETES, 2)[0]);
        List<String> listed = row.results().map(result -> result.group(1)).toList();
        assertThat(listed).doesNotHaveDuplicates();
        assertThat(new TreeSet<>(listed)).isEqualTo(new TreeSet<>(reasons().values()));
    }

    @Test
    void everyReasonIsGivenSomewhere() throws IOException {
        Set<String> given = Pattern.compile("\\bReason\\.(\\w+)")
                .matcher(sources())
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
        Set<String> never = reasons().keySet().stream()
                .filter(name -> !given.contains(name))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(never).as("reasons that nothing gives").isEmpty();
    }

    /** Name of the constant to what it says. */
    private static Map<String, String> reasons() {
        return Arrays.stream(Reason.class.getDeclaredFields())
                .filter(field -> Modifier.isPublic(field.getModifiers()))
                .collect(Collectors.toMap(Field::getName, ReasonCatalogueTest::value, (a, b) -> a, TreeMap::new));
    }

    private static String value(Field field) {
        try {
            return String.valueOf(field.get(null));
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    private static String sources() throws IOException {
        Map<String, Path> rooms = Rooms.all();
        StringBuilder sources = new StringBuilder();
        for (String room : MODULES) {
            for (Path file : Rooms.sources(rooms.get(room))) {
                if (!file.endsWith("Reason.java")) {
                    sources.append(Files.readString(file));
                }
            }
        }
        return sources.toString();
    }
}
