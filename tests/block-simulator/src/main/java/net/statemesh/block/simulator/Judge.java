// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.simulator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Knows only what users asked and were told. Each write has a number of its own, which a read shows; a hole shows 0. */
final class Judge {
    private static final long NEVER = Long.MAX_VALUE;

    /** One block's part of a write or an erasure. */
    private static final class Change {
        final long epoch;
        final long begun;
        final long content;

        /** When somebody was first told of it. */
        long known = NEVER;

        /** A later head has shown the block without it. */
        boolean isVoid;

        Change(long epoch, long begun, long content) {
            this.epoch = epoch;
            this.begun = begun;
            this.content = content;
        }
    }

    private final Map<Long, List<Change>> changes = new HashMap<>();

    /** By epoch, when it first told its user anything. */
    private final TreeMap<Long, Long> firstAnswers = new TreeMap<>();

    private long moment;
    private long answers;

    /** A point in time, later than all before. */
    long now() {
        return ++moment;
    }

    long answers() {
        return answers;
    }

    /** What is to be run when it is acknowledged. */
    Runnable change(long epoch, long first, int count, long content) {
        long begun = now();
        List<Change> parts = new ArrayList<>();
        for (long block = first; block < first + count; block++) {
            parts.add(new Change(epoch, begun, content));
            of(block).add(parts.getLast());
            of(block).sort(Comparator.comparingLong(each -> each.epoch));
        }
        return () -> {
            answered(epoch, begun);
            for (Change part : parts) {
                if (part.isVoid) {
                    throw new Violation(
                            "write " + content + " was acknowledged after a later head had gone on without it");
                }
                part.known = Math.min(part.known, now());
            }
        };
    }

    void read(long epoch, long begun, long block, long content) {
        answered(epoch, begun);
        List<Change> possible = possible(block, begun);
        Change shown = possible.stream()
                .filter(each -> each.content == content && !each.isVoid)
                .findFirst()
                .orElseThrow(() -> new Violation("block " + block + " shows write " + content + " in epoch " + epoch
                        + ", after write " + possible.getFirst().content + " was known"));
        shown.known = Math.min(shown.known, now());
        possible.reversed().stream()
                .takeWhile(each -> each.content != content) // holes look alike: it may show the last of them
                .filter(each -> each.epoch < epoch)
                .forEach(each -> each.isVoid = true);
    }

    /** A snapshot is the volume at one moment between the two. */
    void snapshot(long asked, long taken, List<Long> contents) {
        long at = Math.max(asked, Collections.max(contents));
        for (int block = 0; block < contents.size(); block++) {
            long content = contents.get(block);
            if (at > taken
                    || possible(block, at).stream().noneMatch(each -> each.content == content && each.begun < taken)) {
                throw new Violation("a snapshot from between " + asked + " and " + taken
                        + " shows no one moment at block " + block + ": " + contents);
            }
        }
    }

    /** From the last one that was known by then. */
    private List<Change> possible(long block, long at) {
        List<Change> all = of(block);
        int from = all.size() - 1;
        while (all.get(from).known > at) {
            from--;
        }
        return all.subList(from, all.size());
    }

    private void answered(long epoch, long begun) {
        answers++;
        firstAnswers.putIfAbsent(epoch, now());
        if (firstAnswers.tailMap(epoch, false).values().stream().anyMatch(since -> since < begun)) {
            throw new Violation("two heads serve: epoch " + epoch + " beside " + firstAnswers.lastKey());
        }
    }

    private List<Change> of(long block) {
        return changes.computeIfAbsent(block, _ -> {
            Change hole = new Change(0, 0, 0);
            hole.known = 0;
            return new ArrayList<>(List.of(hole));
        });
    }
}
