// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.volumes;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import net.statemesh.bench.Figures;

/** Measures several targets in turns, and prints each median and the ratio of the first target to each other one. */
final class Rounds {
    private static final int ROUNDS = Integer.getInteger("statemesh.bench.volumes.rounds", 3);

    @FunctionalInterface
    interface Measurement<T> {
        double of(T target) throws IOException, InterruptedException;
    }

    private Rounds() {}

    static <T> void compare(
            Figures out, String name, String unit, SequencedMap<String, T> targets, Measurement<T> measurement)
            throws IOException, InterruptedException {
        List<Map.Entry<String, T>> all = List.copyOf(targets.entrySet());
        double[][] rates = new double[all.size()][ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < all.size(); i++) {
                rates[i][round] = measurement.of(all.get(i).getValue());
            }
        }
        for (int i = 0; i < all.size(); i++) {
            String target = all.get(i).getKey();
            out.figure(name + "-" + target, Figures.median(rates[i]), unit);
            if (i > 0) {
                out.ratio(
                        name + "-" + all.getFirst().getKey() + "-to-" + target,
                        Figures.median(rates[0]) / Figures.median(rates[i]));
            }
        }
    }
}
