// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.upstream;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.Sha256;
import net.statemesh.machine.AtomicFile;

/** The file {@code SHA256SUMS} in a folder of executables, as {@code sha256sum} writes it. */
final class ChecksumFile {
    static final String NAME = "SHA256SUMS";

    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern LINE = Pattern.compile("\uFEFF?\\s*(\\p{XDigit}{64})\\s+\\*?(?:\\./)?(\\S+)\\s*");

    private ChecksumFile() {}

    /** Returns one artifact for each program, or throws if the folder lacks the program or its checksum. */
    static List<Artifact> artifacts(Path folder, List<String> programs) throws IOException {
        Map<String, String> checksums = read(folder);
        List<Artifact> artifacts = new ArrayList<>();
        for (String program : programs) {
            if (!Files.isRegularFile(folder.resolve(program))) {
                throw new StateMeshException(
                        ClusterErrors.BINARY_UNAVAILABLE,
                        "the folder " + folder + " does not contain " + program + ".",
                        List.of("it must contain " + String.join(", ", programs) + " and " + NAME),
                        List.of("create such a folder: statemesh host download DIR"));
            }
            String checksum = checksums.get(program);
            if (checksum == null) {
                throw new StateMeshException(
                        ClusterErrors.CHECKSUM_MISMATCH,
                        "there is no checksum for " + program + " in " + folder.resolve(NAME) + ".",
                        List.of(),
                        List.of("if you trust the files, run this in the folder: sha256sum * > " + NAME));
            }
            artifacts.add(new Artifact(folder.resolve(program).toUri(), checksum, List.of(program)));
        }
        return artifacts;
    }

    /** Returns whether all programs exist and have their recorded checksums. */
    static boolean matches(Path folder, List<String> programs) throws IOException {
        Map<String, String> checksums = read(folder);
        for (String program : programs) {
            Path file = folder.resolve(program);
            if (!checksums.containsKey(program)
                    || !Files.isExecutable(file)
                    || !Sha256.of(file).equals(checksums.get(program))) {
                return false;
            }
        }
        return true;
    }

    static void add(Path folder, String program, String checksum) throws IOException {
        Map<String, String> checksums = read(folder);
        checksums.put(program, checksum);
        String text = checksums.entrySet().stream()
                .map(entry -> entry.getValue() + "  " + entry.getKey() + "\n")
                .collect(Collectors.joining());
        AtomicFile.write(folder.resolve(NAME), text.getBytes(StandardCharsets.UTF_8), AtomicFile.READABLE_BY_ALL);
    }

    private static Map<String, String> read(Path folder) throws IOException {
        Map<String, String> checksums = new TreeMap<>();
        if (Files.isRegularFile(folder.resolve(NAME))) {
            try (InputStream in = Files.newInputStream(folder.resolve(NAME))) {
                new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8)
                        .lines()
                        .map(LINE::matcher)
                        .filter(Matcher::matches)
                        .forEach(line ->
                                checksums.put(line.group(2), line.group(1).toLowerCase(Locale.ROOT)));
            }
        }
        return checksums;
    }
}
