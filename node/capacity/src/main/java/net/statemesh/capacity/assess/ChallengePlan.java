// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import java.time.Duration;
import java.util.random.RandomGenerator;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.NodeStanding.Capacity;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.capacity.proof.ChallengeCost;
import net.statemesh.capacity.proof.ProverPod;

/** Chooses the size and the time of challenges. Pure. */
final class ChallengePlan {
    private static final double CPU_BUDGET = 0.01;

    /** The four failures that demote a node must fit in the day for which earnings are held. */
    private static final Duration MAX_STRETCHED_INTERVAL = Duration.ofHours(4);

    private static final double SHORTEST_DELAY = 0.1;
    private static final double LONGEST_DELAY = 3;

    /** One in this many challenges includes disk and bandwidth, because they wear the disk and use traffic. */
    private static final int EXTENDED_ONE_IN = 8;

    private static final long GROWTH = 8;
    private static final long FIRST_DISK_BYTES = 256L << 20;
    private static final long MAX_DISK_BYTES = 32L << 30;
    private static final long MAX_DISK_BYTES_PER_CORE = 4L << 30;
    private static final long FIRST_BITS_PER_SECOND = 10_000_000;
    private static final long MAX_BITS_PER_SECOND = 100_000_000;

    private ChallengePlan() {}

    static Capacity ask(
            NodeStanding standing, Capacity offer, Capacity headroom, long coreSpeed, RandomGenerator random) {
        // A failing node must prove its offer, which it can do while its remaining pods are idle.
        long cpu = Math.max(
                NodeStanding.CHALLENGE_CPU_MILLIS, standing.failing() ? offer.cpuMillis() : headroom.cpuMillis());
        long room = Math.max(NodeStanding.CHALLENGE_MEMORY_BYTES, headroom.memoryBytes());
        while (cpu >= 2 * NodeStanding.CHALLENGE_CPU_MILLIS
                && ProverPod.memoryBytes(new Capacity(cpu, 0, 0, 0), coreSpeed) > room) {
            cpu /= 2;
        }
        // Filling memory takes CPU time, so a small share of the CPU fills only a part of it.
        long memory = Math.min(
                headroom.memoryBytes(), (long) (2.0 * offer.memoryBytes() * cpu / Math.max(1, offer.cpuMillis())));
        if (!standing.challenges().isEmpty() && random.nextInt(EXTENDED_ONE_IN) > 0) {
            return new Capacity(cpu, memory, 0, 0);
        }
        Capacity proven = standing.proven();
        long disk = Math.min(
                Math.clamp(GROWTH * proven.diskBytes(), FIRST_DISK_BYTES, MAX_DISK_BYTES),
                Math.min(offer.diskBytes() / 2, MAX_DISK_BYTES_PER_CORE * cpu / 1000));
        return new Capacity(
                cpu,
                memory,
                disk,
                Math.clamp(GROWTH * proven.bitsPerSecond(), FIRST_BITS_PER_SECOND, MAX_BITS_PER_SECOND));
    }

    /** Extends the interval after an expensive challenge, unless the administrator chose a shorter one than the default. */
    static Duration interval(OpenTerms terms, Capacity offer, Capacity asked) {
        if (terms.challengeSeconds() < OpenTerms.DEFAULT.challengeSeconds()) {
            return terms.challengeInterval();
        }
        double affordable = ChallengeCost.cpuSeconds(asked) * 1000 / (CPU_BUDGET * Math.max(1, offer.cpuMillis()));
        return Duration.ofSeconds(Math.max(
                terms.challengeSeconds(), Math.min((long) Math.ceil(affordable), MAX_STRETCHED_INTERVAL.toSeconds())));
    }

    /** Returns a multiple of the interval. It is exponential, so the time since a challenge says little about the next. */
    static double delay(RandomGenerator random) {
        return Math.min(LONGEST_DELAY, SHORTEST_DELAY + random.nextExponential());
    }
}
