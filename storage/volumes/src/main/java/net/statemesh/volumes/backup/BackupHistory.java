// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The backups of one folder, and the decisions about them: which one to restore and which ones to delete. It is
 * immutable and does no I/O.
 *
 * <p>A backup without a mark was interrupted, was written by an earlier release, or lost its mark. It may or may not be
 * sound, so it never displaces a verified backup, and it is kept until enough of those have replaced it.
 */
final class BackupHistory {
    private static final int MAX_SUGGESTED = 20;

    private final List<String> names;
    private final Map<String, VerificationMark> marks;

    BackupHistory(Collection<String> names, Map<String, VerificationMark> marks) {
        this.names = names.stream().sorted().toList();
        this.marks = Map.copyOf(marks);
    }

    /** Oldest first. */
    List<String> names() {
        return names;
    }

    List<String> namesOf(Collection<String> volumes) {
        return names.stream()
                .filter(name -> volumes.contains(BackupName.volumeOf(name)))
                .toList();
    }

    long nextSequence() {
        return 1
                + marks.values().stream()
                        .mapToLong(VerificationMark::sequence)
                        .max()
                        .orElse(0);
    }

    String freeName(String volume, Instant time) {
        return Stream.iterate(time, taken -> taken.plusSeconds(1))
                .map(candidate -> BackupName.of(volume, candidate))
                .filter(name -> !names.contains(name))
                .findFirst()
                .orElseThrow();
    }

    /** The volume's newest verified backup, or its newest backup if none is verified. */
    Optional<String> best(String volume) {
        return best(namesOf(Set.of(volume)));
    }

    private Optional<String> best(List<String> candidates) {
        return candidates.stream().max(byPreference());
    }

    private Comparator<String> byPreference() {
        return Comparator.comparingLong((String name) ->
                        mark(name).map(VerificationMark::sequence).orElse(0L))
                .thenComparing(Comparator.naturalOrder());
    }

    private Optional<VerificationMark> mark(String name) {
        return Optional.ofNullable(marks.get(name));
    }

    private List<String> recordedPredecessors(String volume) {
        return best(volume)
                .flatMap(this::mark)
                .map(VerificationMark::predecessors)
                .orElse(List.of());
    }

    /**
     * The volumes whose backups a restored volume continues. A volume that still exists in this zone, or that has been
     * backed up since the restore by another zone, keeps its own backups: the restore was a drill.
     */
    List<String> predecessors(String volume, String restoredBackup, Instant restoredAt, Predicate<String> exists) {
        String origin = BackupName.volumeOf(restoredBackup);
        Predicate<String> isInUse = other -> exists.test(other)
                || namesOf(Set.of(other)).stream().anyMatch(name -> BackupName.isAfter(name, restoredAt));
        if (isInUse.test(origin)) {
            return List.of();
        }
        return Stream.of(List.of(origin), recordedPredecessors(origin), recordedPredecessors(volume))
                .flatMap(List::stream)
                .distinct()
                .filter(other -> best(other).isPresent() && !isInUse.test(other))
                .toList();
    }

    /** The backups of these volumes that {@code keep} newer, verified backups have replaced. Oldest first. */
    List<String> expired(Collection<String> volumes, int keep) {
        List<String> series = namesOf(volumes);
        Set<String> kept = series.stream()
                .filter(marks::containsKey)
                .sorted(byPreference().reversed())
                .limit(keep)
                .collect(Collectors.toSet());
        if (kept.size() < keep) {
            return List.of();
        }
        return series.stream()
                .filter(name -> !kept.contains(name))
                .filter(name -> marks.containsKey(name) || kept.stream().allMatch(newer -> newer.compareTo(name) > 0))
                .toList();
    }

    /** See {@link Repository#choose}. */
    Repository.Choice choose(String prefix, String volume, String newName) throws IOException {
        if (names.isEmpty()) {
            throw new IOException("the folder has no backup yet");
        }
        List<String> matching =
                names.stream().filter(name -> name.startsWith(prefix)).toList();
        Set<String> volumes = matching.stream()
                .map(BackupName::volumeOf)
                .distinct()
                .filter(id -> volume.isEmpty() || isCalled(id, volume))
                .collect(Collectors.toSet());
        if (volumes.isEmpty()) {
            throw new IOException("no backup matches" + (prefix.isEmpty() ? "" : " --at '" + prefix + "'")
                    + (volume.isEmpty() ? "" : " --volume '" + volume + "'") + "; the folder has " + list(names));
        }
        Set<String> current = withoutSuperseded(volumes);
        if (current.size() > 1) {
            current.removeIf(id -> !isCalled(id, newName));
        }
        if (current.size() != 1) {
            throw new IOException(
                    "the folder has backups of several volumes; choose one with --volume or --at: " + list(matching));
        }
        List<String> candidates = matching.stream()
                .filter(name -> current.contains(BackupName.volumeOf(name)))
                .toList();
        String name = best(candidates).orElseThrow();
        Optional<VerificationMark> mark = mark(name);
        return new Repository.Choice(
                name,
                mark.map(VerificationMark::storageClass).orElse(""),
                mark.map(VerificationMark::keep).orElse(0),
                warning(name, candidates.getLast()));
    }

    private String warning(String chosen, String newest) {
        if (!marks.containsKey(chosen)) {
            return "the backup " + chosen + " has no verification mark, which earlier versions of StateMesh did not"
                    + " write; the restore checks each object as it downloads it";
        }
        return marks.containsKey(newest)
                ? ""
                : "the newer backup " + newest + " was skipped because it has no verification mark; --at selects it";
    }

    private Set<String> withoutSuperseded(Set<String> volumes) {
        Set<String> current = new HashSet<>(volumes);
        for (String successor : volumes) {
            String newest = namesOf(Set.of(successor)).getLast();
            recordedPredecessors(successor).stream()
                    .filter(other -> namesOf(Set.of(other)).stream().allMatch(name -> name.compareTo(newest) < 0))
                    .forEach(current::remove);
        }
        return current;
    }

    private boolean isCalled(String id, String name) {
        return id.equals(name)
                || best(id).flatMap(this::mark)
                        .filter(mark -> mark.volumeName().equals(name))
                        .isPresent();
    }

    /** Newest first, for an error message. */
    String list(List<String> backups) {
        return backups.reversed().stream()
                .limit(MAX_SUGGESTED)
                .map(name -> name + " ("
                        + mark(name).map(VerificationMark::volumeName).orElse("no verification mark") + ")")
                .collect(Collectors.joining(", ", "", backups.size() > MAX_SUGGESTED ? ", and older ones" : ""));
    }
}
