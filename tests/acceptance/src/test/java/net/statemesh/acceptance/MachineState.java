// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Everything a zone could leave behind on this machine, as the kernel shows it; never by asking the product. */
record MachineState(
        Set<String> processes,
        Set<String> mounts,
        Set<String> networkNamespaces,
        Set<String> controlGroups,
        Set<String> links,
        Set<String> routes) {
    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    /**
     * What belongs to a zone or a cluster.
     *
     * @param folder its processes have it in their environment or command line
     * @param names what those of its control groups and namespaces begin with: a word, a dash and the X of its 10.X.0.0/16
     */
    static MachineState of(Path folder, String names) throws IOException {
        return new MachineState(
                processes(folder, names),
                lines(Path.of("/proc/self/mountinfo"), folder.toString()),
                names(Path.of("/run/netns"), names + "-"),
                groups(names),
                names(Path.of("/sys/class/net"), names.replace("-", "")),
                routes("10." + names.substring(names.indexOf('-') + 1) + "."));
    }

    /** Fails unless nothing is left of it. */
    static void assertGone(Path folder, String names) throws IOException {
        MachineState left = of(folder, names);
        assertThat(left.isEmpty()).as(left.toString()).isTrue();
        assertThat(folder).doesNotExist();
    }

    /** The same after a purge, beside other tests: a zone of theirs may take the network the moment it is free, which its new bridge shows. */
    static void assertPurged(Zone zone, Path folder, String names) throws IOException {
        Path bridge = Path.of("/sys/class/net", names.replace("-", ""), "ifindex");
        String before = read(bridge);
        zone.admin().statemesh("down", "--purge", "--yes").succeeded();
        try {
            assertGone(folder, names);
        } catch (AssertionError left) {
            if (List.of("", before).contains(read(bridge))) {
                throw left;
            }
            assertGone(folder, "sm-none");
        }
    }

    boolean isEmpty() {
        return Stream.of(processes, mounts, networkNamespaces, controlGroups, links, routes)
                .allMatch(Set::isEmpty);
    }

    private static Set<String> processes(Path zone, String names) throws IOException {
        Pattern member = Pattern.compile("/" + names + "[-/]");
        Set<String> found = new TreeSet<>();
        try (Stream<Path> entries = Files.list(Path.of("/proc"))) {
            for (Path process : entries.filter(entry ->
                            Character.isDigit(entry.getFileName().toString().charAt(0)))
                    .toList()) {
                if (read(process.resolve("stat")).contains(") Z ")) {
                    continue; // it has ended, and its parent has not asked for its exit code yet
                }
                String text = read(process.resolve("environ")).lines().collect(Collectors.joining());
                String command = read(process.resolve("cmdline")).replace('\0', ' ');
                if (text.contains("STATEMESH_ZONE_FOLDER=" + zone)
                        || command.contains(zone + "/")
                        || member.matcher(read(process.resolve("cgroup"))).find()) {
                    found.add(process.getFileName() + " " + command);
                }
            }
        }
        return found;
    }

    private static Set<String> lines(Path file, String part) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.contains(part))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> names(Path folder, String prefix) throws IOException {
        if (!Files.isDirectory(folder)) {
            return new TreeSet<>();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> name.startsWith(prefix))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static Set<String> groups(String names) throws IOException {
        Set<String> found = new TreeSet<>(names(CGROUPS, names));
        try (Stream<Path> hierarchies = Files.list(CGROUPS)) {
            for (Path hierarchy : hierarchies.toList()) {
                found.addAll(names(hierarchy, names));
            }
        }
        return found;
    }

    private static Set<String> routes(String network) {
        return new Shell()
                .run("ip", "-4", "route", "show", "table", "all")
                .succeeded()
                .lines()
                .filter(line -> line.contains(network))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
