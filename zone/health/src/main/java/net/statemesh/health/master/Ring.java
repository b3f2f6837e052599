// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.master;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeSet;
import net.statemesh.health.protocol.Timing;

/**
 * Chooses watchers by consistent hashing. There is one differently ordered ring per watcher, and in each a node is
 * watched by its successor. The load is therefore roughly even, and adding or removing a node changes few assignments.
 * Small zones get fewer watchers. Not thread-safe.
 */
final class Ring {
    private record Place(long hash, int node) implements Comparable<Place> {
        private static final Comparator<Place> ORDER =
                Comparator.comparingLong(Place::hash).thenComparingInt(Place::node);

        @Override
        public int compareTo(Place other) {
            return ORDER.compare(this, other);
        }
    }

    private final List<NavigableSet<Place>> rings = new ArrayList<>();

    Ring() {
        for (int i = 0; i < Timing.WATCHERS; i++) {
            rings.add(new TreeSet<>());
        }
    }

    void add(int node) {
        for (int i = 0; i < rings.size(); i++) {
            rings.get(i).add(place(i, node));
        }
    }

    void remove(int node) {
        for (int i = 0; i < rings.size(); i++) {
            rings.get(i).remove(place(i, node));
        }
    }

    Map<Integer, List<Integer>> watchers() {
        Map<Integer, List<Integer>> watchers = new HashMap<>();
        for (Place place : rings.getFirst()) {
            watchers.put(place.node(), watchers(place.node()));
        }
        return watchers;
    }

    /** The node itself need not be in the ring. */
    List<Integer> watchers(int node) {
        int others = rings.getFirst().size() - (rings.getFirst().contains(place(0, node)) ? 1 : 0);
        int wanted = Math.min(rings.size(), others);
        List<Integer> chosen = new ArrayList<>(wanted);
        for (int i = 0; chosen.size() < wanted; i = (i + 1) % rings.size()) {
            chosen.add(next(rings.get(i), place(i, node), chosen));
        }
        chosen.sort(Comparator.naturalOrder());
        return chosen;
    }

    /** Returns the first successor that is not yet chosen. */
    private static int next(NavigableSet<Place> ring, Place place, List<Integer> chosen) {
        for (SortedSet<Place> part : List.of(ring.tailSet(place, false), ring.headSet(place, false))) {
            for (Place candidate : part) {
                if (!chosen.contains(candidate.node())) {
                    return candidate.node();
                }
            }
        }
        throw new IllegalStateException("fewer nodes than watchers");
    }

    private static Place place(int ring, int node) {
        return new Place(mixed(((long) ring << Integer.SIZE) + node), node);
    }

    /** The SplitMix64 finalizer (G. Steele, D. Lea, C. Flood, OOPSLA 2014). */
    private static long mixed(long number) {
        long z = number + 0x9E3779B97F4A7C15L;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
