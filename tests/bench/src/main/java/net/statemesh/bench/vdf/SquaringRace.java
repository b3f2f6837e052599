// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.vdf;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.bench.Figures;
import net.statemesh.bench.ThreadCost;
import net.statemesh.vdf.Backend;
import net.statemesh.vdf.Discriminant;
import net.statemesh.vdf.Evaluation;
import net.statemesh.vdf.Form;

/** Every back end beside plain GMP and, where the environment names one, a {@link PeerProgram}. Turns are short, because a shared machine changes its speed within a second. */
final class SquaringRace {
    private static final String PEER_VARIABLE = "STATEMESH_BENCH_VDF_PEER";
    private static final int WARM_UP_ROUNDS = 20;
    private static final int ROUNDS = 75;
    private static final int SQUARINGS_PER_ROUND = 2000;

    private SquaringRace() {}

    static void run(Figures out, Discriminant d) throws IOException {
        PlainGmpSquaring squaring = new PlainGmpSquaring(d.generator());
        Lane plain = new Lane("plain-gmp", new InThisThread(squaring::square, squaring::form));
        String program = System.getenv(PEER_VARIABLE);
        if (program == null) {
            run(out, d, List.of(plain));
            return;
        }
        try (PeerProgram peer = new PeerProgram(program, d.generator())) {
            run(out, d, List.of(plain, new Lane("peer", peer)));
        }
    }

    private static void run(Figures out, Discriminant d, List<Lane> baselines) {
        List<Lane> ours = Stream.of(Backend.values())
                .filter(Backend::isAvailable)
                .map(backend -> lane(d, backend))
                .toList();
        List<Lane> all = new ArrayList<>(baselines);
        all.addAll(ours);
        takeTurns(all);
        if (all.stream().map(lane -> lane.contestant.form()).distinct().count() != 1) {
            throw new IllegalStateException("the contestants disagree at " + d.bits() + " bits");
        }
        String size = "vdf-" + d.bits() + "-";
        for (Lane lane : all) {
            out.figure(size + lane.name, SQUARINGS_PER_ROUND / Figures.median(lane.seconds), "squarings/s");
        }
        for (Lane lane : ours) {
            for (Lane baseline : baselines) {
                out.ratio(size + lane.name + "-to-" + baseline.name, lane.speedBeside(baseline));
            }
            out.figure(size + lane.name + "-allocation", allocation(lane.contestant), "bytes/squaring");
        }
    }

    private static void takeTurns(List<Lane> lanes) {
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            for (Lane lane : lanes) {
                long nanos = lane.contestant.square(SQUARINGS_PER_ROUND);
                if (round >= 0) {
                    lane.seconds[round] = nanos / 1e9;
                }
            }
        }
    }

    private static Lane lane(Discriminant d, Backend backend) {
        Evaluation evaluation = Evaluation.start(VdfBenchmark.endless(d), backend);
        return new Lane(
                backend.name().toLowerCase(Locale.ROOT), new InThisThread(evaluation::advance, evaluation::value));
    }

    private static double allocation(Contestant contestant) {
        long before = ThreadCost.allocatedBytes();
        contestant.square(SQUARINGS_PER_ROUND);
        return (ThreadCost.allocatedBytes() - before) / (double) SQUARINGS_PER_ROUND;
    }

    private static final class Lane {
        final String name;
        final Contestant contestant;
        final double[] seconds = new double[ROUNDS];

        Lane(String name, Contestant contestant) {
            this.name = name;
            this.contestant = contestant;
        }

        /** Median of the rounds' own ratios, so that what slows one round down slows both. */
        double speedBeside(Lane other) {
            double[] ratios = new double[ROUNDS];
            Arrays.setAll(ratios, round -> other.seconds[round] / seconds[round]);
            return Figures.median(ratios);
        }
    }

    private record InThisThread(IntConsumer squaring, Supplier<Form> value) implements Contestant {
        @Override
        public long square(int times) {
            long start = ThreadCost.cpuNanos();
            squaring.accept(times);
            return ThreadCost.cpuNanos() - start;
        }

        @Override
        public Form form() {
            return value.get();
        }
    }
}
