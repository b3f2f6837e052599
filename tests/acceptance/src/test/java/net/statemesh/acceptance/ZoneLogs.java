// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The logs of a zone's processes. The files stay open, so they can still be read after a purge has stopped the zone and deleted them. */
final class ZoneLogs implements AutoCloseable {
    /** What a JVM prints before it writes its crash file or exits for lack of memory, and what a Go program prints when it panics. */
    private static final Pattern CRASH = Pattern.compile(
            "^(# A fatal error has been detected by the Java Runtime Environment|# There is insufficient memory for the Java"
                    + "|Terminating due to java.lang.OutOfMemoryError|panic: |fatal error: )");

    private static final Pattern STARTED = Pattern.compile("component=(\\S+) event=(?:started|adopted) pid=(\\d+)");
    private static final Pattern STARTED_AS_THREAD = Pattern.compile("component=(\\S+) event=started process=");

    /** A shared process stops a component only on request. */
    private static final Pattern ENDED = Pattern.compile("component=(\\S+) event=ended (?!reason=\"stopped\")");

    /**
     * PostgreSQL refuses to start until its killed predecessor has been reaped and that server's backends have exited. The supervisor
     * then starts it again.
     */
    private static final Pattern REFUSED_START = Pattern.compile(
            "\\[(\\d+)] FATAL: +(?:lock file \"postmaster.pid\" already exists|pre-existing shared memory block)");

    private static final int EVIDENCE_LINES = 12;

    /** In descending order of name, which puts rotated parts before the newer ones. */
    private final Map<String, InputStream> files = new TreeMap<>(Comparator.reverseOrder());

    ZoneLogs(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            try (Stream<Path> entries = Files.list(folder)) {
                for (Path file : entries.filter(Files::isRegularFile).toList()) {
                    files.put(file.getFileName().toString(), Files.newInputStream(file));
                }
            }
        }
    }

    /**
     * Describes each crash, each exit that the supervisor saw, and each failure of a component inside a shared process.
     *
     * @param endedByTest the pids of processes whose exit is expected
     */
    List<String> crashes(Set<Long> endedByTest) throws IOException {
        List<String> found = new ArrayList<>();
        Map<String, Long> pids = new HashMap<>();
        Map<String, String> texts = read();
        Set<Long> refused = texts.values().stream()
                .flatMap(text -> REFUSED_START.matcher(text).results())
                .map(match -> Long.valueOf(match.group(1)))
                .collect(Collectors.toSet());
        Set<Long> expected = new HashSet<>(endedByTest);
        for (Map.Entry<String, String> file : texts.entrySet()) {
            List<String> lines = file.getValue().lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                Matcher started = STARTED.matcher(lines.get(i));
                Matcher startedAsThread = STARTED_AS_THREAD.matcher(lines.get(i));
                Matcher ended = ENDED.matcher(lines.get(i));
                if (started.find()) {
                    long pid = Long.parseLong(started.group(2));
                    Long predecessor = pids.put(started.group(1), pid);
                    if (refused.contains(pid) && expected.contains(predecessor)) {
                        expected.add(pid);
                    }
                } else if (startedAsThread.find()) {
                    pids.remove(startedAsThread.group(1)); // No signal explains the end of a single thread.
                } else if (ended.find() && !expected.contains(pids.getOrDefault(ended.group(1), 0L))) {
                    found.add(file.getKey() + ": " + lines.get(i));
                } else if (CRASH.matcher(lines.get(i)).find()) {
                    found.add(file.getKey() + ": "
                            + String.join("\n", lines.subList(i, Math.min(lines.size(), i + EVIDENCE_LINES))));
                }
            }
        }
        return found;
    }

    private Map<String, String> read() throws IOException {
        Map<String, String> texts = new LinkedHashMap<>();
        for (Map.Entry<String, InputStream> file : files.entrySet()) {
            texts.put(file.getKey(), new String(file.getValue().readAllBytes(), StandardCharsets.UTF_8));
        }
        return texts;
    }

    @Override
    public void close() throws IOException {
        for (InputStream file : files.values()) {
            file.close();
        }
    }
}
