// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.machine.FileTree;
import net.statemesh.node.trace.Findings.Gap;
import net.statemesh.node.trace.Findings.Match;
import net.statemesh.node.trace.Segment.Coverage;
import net.statemesh.node.trace.Segment.Period;

/** Finds each project's best match in the files of a log, whether or not its service runs. */
public final class LogSearch {
    private final TraceQuery query;
    private final Period window;
    private final Map<String, Match> matches = new TreeMap<>();
    private final List<Gap> gaps = new ArrayList<>();

    private LogSearch(TraceQuery query, Instant now) {
        this.query = query;
        Period asked = query.window();
        window = new Period(asked.fromMillis(), Math.clamp(now.toEpochMilli(), query.epochMillis(), asked.toMillis()));
    }

    public static Findings run(Path log, TraceQuery query, Instant now) throws IOException {
        LogSearch search = new LogSearch(query, now);
        List<Period> covered = new ArrayList<>();
        for (Path segment : Files.exists(log) ? FileTree.entries(log) : List.<Path>of()) {
            Optional<Coverage> coverage = Coverage.read(segment);
            if (coverage.isPresent() && search.mayHaveRecords(coverage.get().period())) {
                covered.add(coverage.get().period());
                search.readSegment(segment, coverage.get());
            }
        }
        search.findUncovered(covered);
        return new Findings(List.copyOf(search.matches.values()), search.gaps);
    }

    /** Records are written before the period is extended. */
    private boolean mayHaveRecords(Period period) {
        return window.overlaps(new Period(period.fromMillis(), period.toMillis() + ConnectionLog.MAX_DELAY_MILLIS));
    }

    private void readSegment(Path segment, Coverage coverage) throws IOException {
        coverage.losses().forEach(loss -> addGap(loss, "", "connections opened faster than they could be recorded"));
        for (Path file : FileTree.entries(segment)) {
            if (file.toString().endsWith(Segment.DISCARDED)) {
                addGap(
                        coverage.period(),
                        Segment.projectOf(file),
                        "the project had the most records when the log was full");
            } else if (file.toString().endsWith(Segment.RECORDS)) {
                try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
                    readRecords(in, Segment.projectOf(file), coverage.period());
                } catch (IOException _) {
                    addGap(coverage.period(), Segment.projectOf(file), "the project's records cannot be read");
                }
            }
        }
    }

    private void readRecords(InputStream in, String project, Period period) throws IOException {
        Map<Translation, Long> open = new HashMap<>();
        byte[] bytes = new byte[Segment.RECORD_BYTES];
        try {
            while (in.readNBytes(bytes, 0, bytes.length) == bytes.length) {
                ByteBuffer record = ByteBuffer.wrap(bytes);
                byte kind = record.get();
                long millis = period.fromMillis() + record.getInt();
                Translation connection = Translation.read(record);
                if (kind == Segment.CLOSED) {
                    addMatch(project, connection, Objects.requireNonNullElse(open.remove(connection), millis), millis);
                } else if (kind != Segment.OPENED) {
                    throw new IOException("a record is damaged");
                } else if (query.compare(connection).isPresent()) {
                    open.put(connection, millis);
                }
            }
        } finally {
            open.forEach(
                    (connection, since) -> addMatch(project, connection, since, Math.max(since, period.toMillis())));
        }
    }

    private void addMatch(String project, Translation connection, long fromMillis, long toMillis) {
        if (!window.overlaps(new Period(fromMillis, toMillis))) {
            return;
        }
        query.compare(connection)
                .map(basis -> new Match(
                        project,
                        basis,
                        connection.protocol(),
                        Translation.host(connection.pod()).toString(),
                        Translation.host(connection.address()) + ":" + connection.port(),
                        Translation.host(connection.destination()) + ":" + connection.destinationPort(),
                        fromMillis,
                        toMillis))
                .ifPresent(match -> matches.merge(project, match, this::better));
    }

    private Match better(Match one, Match other) {
        return Collections.min(
                List.of(one, other),
                Comparator.comparing(Match::basis)
                        .thenComparingLong(match -> match.distanceMillis(query.epochMillis())));
    }

    private void findUncovered(List<Period> covered) {
        String reason = "the log has no complete records of this time";
        covered.sort(Comparator.comparingLong(Period::fromMillis));
        long next = window.fromMillis();
        for (Period period : covered) {
            if (period.fromMillis() > next) {
                addGap(new Period(next, period.fromMillis()), "", reason);
            }
            next = Math.max(next, period.toMillis() + 1);
        }
        addGap(new Period(next, window.toMillis()), "", reason);
    }

    private void addGap(Period period, String project, String reason) {
        if (window.overlaps(period)) {
            gaps.add(Gap.of(period, project, reason));
        }
    }
}
