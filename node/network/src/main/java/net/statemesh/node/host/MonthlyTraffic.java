// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;

/**
 * The bytes that the machine has sent and received in a calendar month (UTC), on the interfaces with a default route.
 *
 * @param counters the last reading of each interface, which is comparable only within the boot {@code bootId}
 */
public record MonthlyTraffic(int version, String month, long bytes, String bootId, Map<String, Long> counters) {
    private static final int VERSION = 1;
    private static final String FILE = "monthly-traffic.json";
    private static final Path NETWORK = Path.of("/proc/thread-self/net");
    private static final int ROUTE_MASK = 7;
    private static final int RECEIVED_BYTES = 1;
    private static final int SENT_BYTES = 9;

    public MonthlyTraffic {
        if (version != VERSION || bootId == null || bytes < 0) {
            throw new IllegalArgumentException(FILE + " is damaged, or does not have version " + VERSION);
        }
        month = YearMonth.parse(month).toString();
        counters = Map.copyOf(counters);
    }

    /** Reads what the network service last stored. */
    public static Optional<MonthlyTraffic> read(Path stateDirectory) throws IOException {
        try {
            return Optional.ofNullable(
                    Json.standard().readValue(Files.readAllBytes(stateDirectory.resolve(FILE)), MonthlyTraffic.class));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    void write(Path stateDirectory) throws IOException {
        AtomicFile.write(stateDirectory.resolve(FILE), Json.bytes(this), AtomicFile.OWNER_ONLY);
    }

    /** Reads the kernel's counters, with a total of zero. */
    static MonthlyTraffic measure(Instant now) throws IOException {
        Set<String> uplinks = rows("route", 1)
                .filter(route -> route[ROUTE_MASK].equals("00000000"))
                .map(route -> route[0])
                .collect(Collectors.toSet());
        Map<String, Long> counters = rows("dev", 2)
                .filter(link -> uplinks.contains(link[0]))
                .collect(Collectors.toMap(
                        link -> link[0],
                        link -> Long.parseLong(link[RECEIVED_BYTES]) + Long.parseLong(link[SENT_BYTES]),
                        Math::max));
        String bootId =
                Files.readAllLines(Path.of("/proc/sys/kernel/random/boot_id")).getFirst();
        return new MonthlyTraffic(
                VERSION, YearMonth.from(now.atOffset(ZoneOffset.UTC)).toString(), 0, bootId, counters);
    }

    /** Adds the growth of the counters. A clock that is set back does not begin a new month. */
    MonthlyTraffic plus(MonthlyTraffic reading) {
        boolean isNewMonth = reading.month.compareTo(month) > 0;
        long total = isNewMonth ? 0 : bytes;
        for (Map.Entry<String, Long> counter : reading.counters.entrySet()) {
            long value = counter.getValue();
            long before = reading.bootId.equals(bootId) ? counters.getOrDefault(counter.getKey(), value) : 0;
            total += value < before ? value : value - before;
        }
        return new MonthlyTraffic(VERSION, isNewMonth ? reading.month : month, total, reading.bootId, reading.counters);
    }

    private static Stream<String[]> rows(String table, int headings) throws IOException {
        return Files.readAllLines(NETWORK.resolve(table), StandardCharsets.ISO_8859_1).stream()
                .skip(headings)
                .map(line -> line.strip().split("[\\s:]+", -1));
    }
}
