// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.dockerfile;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The options of one {@code RUN --mount}. */
public record Mount(Map<String, String> options) {
    private static final Map<String, String> SYNONYMS =
            Map.of("dst", "target", "destination", "target", "src", "source");

    public static List<Mount> allOf(Words words) {
        return words.instruction().flagValues("mount").stream()
                .map(words::expand)
                .map(Mount::parse)
                .toList();
    }

    public static Mount parse(String text) {
        Map<String, String> options = new HashMap<>();
        for (String option : text.split(",", -1)) {
            String[] parts = option.split("=", 2);
            options.put(SYNONYMS.getOrDefault(parts[0], parts[0]), parts.length == 2 ? parts[1] : "true");
        }
        return new Mount(options);
    }

    public String type() {
        return option("type", "bind");
    }

    public String option(String name, String otherwise) {
        return options.getOrDefault(name, otherwise);
    }
}
