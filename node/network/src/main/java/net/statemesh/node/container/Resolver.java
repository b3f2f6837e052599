// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.container;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A DNS resolver configuration, as in resolv.conf(5).
 *
 * @param options maps a name such as {@code ndots} to the whole option, {@code ndots:2}
 */
@NullMarked
public record Resolver(List<String> servers, List<String> searches, Map<String, String> options) {
    static final Resolver NONE = new Resolver(List.of(), List.of(), Map.of());

    private static final Path OF_NODE = Path.of("/etc/resolv.conf");

    /** Reads the node's configuration, which the runtime gives to pods by default. */
    public static Resolver ofNode() {
        try {
            return parse(Files.readAllLines(OF_NODE));
        } catch (IOException e) {
            return NONE;
        }
    }

    static Resolver parse(List<String> lines) {
        List<String> servers = new ArrayList<>();
        List<String> searches = List.of();
        Map<String, String> options = new LinkedHashMap<>();
        for (String line : lines) {
            List<String> words = List.of(line.strip().split("\\s+"));
            List<String> values = words.subList(1, words.size());
            switch (words.getFirst()) {
                case "nameserver" -> servers.addAll(values);
                case "search", "domain" -> searches = values;
                case "options" -> values.forEach(option -> options.put(nameOf(option), option));
                default -> {}
            }
        }
        return new Resolver(servers, searches, options);
    }

    private static String nameOf(String option) {
        int colon = option.indexOf(':');
        return colon < 0 ? option : option.substring(0, colon);
    }
}
