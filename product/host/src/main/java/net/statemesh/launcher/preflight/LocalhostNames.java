// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.preflight;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Names below {@code .localhost}, which every address of a zone on this machine has. Browsers and curl know by themselves that these are this
 * machine (RFC 6761, 6.3); Java, Node and Python ask the system.
 */
public final class LocalhostNames {
    /** Adds itself to nsswitch.conf. */
    public static final String PACKAGE = "libnss-myhostname";

    private static final Path SWITCH = Path.of("/etc/nsswitch.conf");
    private static final Path RESOLVER = Path.of("/etc/resolv.conf");
    /** Of nsswitch.conf(5): both answer for these names. */
    private static final List<String> SOURCES = List.of("myhostname", "resolve");
    /** Where systemd-resolved, which knows these names too, answers programs that ask a name server. */
    private static final List<String> LOCAL_RESOLVERS = List.of("127.0.0.53", "127.0.0.54");

    private LocalhostNames() {}

    /** Whether the system knows them, as far as its configuration tells. */
    public static boolean areKnown() {
        return areKnown(lines(SWITCH), lines(RESOLVER));
    }

    static boolean areKnown(List<String> nameSwitch, List<String> resolver) {
        return hasWord(nameSwitch, "hosts:", SOURCES) || hasWord(resolver, "nameserver", LOCAL_RESOLVERS);
    }

    private static boolean hasWord(List<String> lines, String key, List<String> words) {
        return lines.stream()
                .map(line -> Arrays.asList(line.strip().split("\\s+", -1)))
                .anyMatch(line -> line.getFirst().equals(key) && line.stream().anyMatch(words::contains));
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            return List.of();
        }
    }
}
