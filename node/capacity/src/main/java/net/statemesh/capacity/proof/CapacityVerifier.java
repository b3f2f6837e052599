// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import net.statemesh.api.node.NodeStanding.Capacity;

/**
 * Challenges related provers in lock step, so that one machine cannot use the same resources for several of them. It times their
 * responses with its own clock, and verifies them after the last timed phase. Calls may run concurrently.
 */
public final class CapacityVerifier {
    public static final int MAX_TARGETS = 64;

    private static final double MIN_CPU_SHARE_FOR_DISK = 0.7;

    private final long coreSpeed;
    private final LongSupplier nanoTime;
    private final Duration bandwidthLimit;

    /** @param coreSpeed the speed that counts as one core, in the unit of {@link CoreSpeed} */
    public CapacityVerifier(long coreSpeed) {
        this(coreSpeed, System::nanoTime, BandwidthCheck.LIMIT);
    }

    CapacityVerifier(long coreSpeed, LongSupplier nanoTime, Duration bandwidthLimit) {
        this.coreSpeed = coreSpeed;
        this.nanoTime = nanoTime;
        this.bandwidthLimit = bandwidthLimit;
    }

    /** Returns a measurement for each target, in the same order. It waits for provers that are still starting. */
    public List<Measurement> measure(List<Target> targets) throws InterruptedException {
        if (targets.size() > MAX_TARGETS) {
            throw new IllegalArgumentException(
                    "there are " + targets.size() + " targets; at most " + MAX_TARGETS + " are accepted");
        }
        List<VerifierSession> sessions = targets.stream()
                .map(target -> new VerifierSession(target, coreSpeed))
                .toList();
        try {
            Phase.of("start", ChallengeCost.START_LIMIT, VerifierSession::start).run(sessions, nanoTime);
            measureCpu(askedFor(sessions, Capacity::cpuMillis));
            new Phase("send data", ChallengeCost.CPU_LIMIT, session -> session.measureBandwidth(bandwidthLimit))
                    .run(askedFor(sessions, Capacity::bitsPerSecond), nanoTime);
            // Memory stays filled during the disk proof, so that the page cache cannot hold the disk's data.
            measureSpace(Medium.MEMORY, askedFor(sessions, Capacity::memoryBytes));
            measureSpace(
                    Medium.DISK,
                    askedFor(sessions, Capacity::diskBytes).stream()
                            .filter(CapacityVerifier::keepsPace)
                            .toList());
        } finally {
            sessions.forEach(VerifierSession::disconnect);
        }
        return sessions.stream().map(VerifierSession::result).toList();
    }

    /** A prover that lacks CPU would fill its disk for many minutes, and delay the challenges of all related nodes. */
    private static boolean keepsPace(VerifierSession session) {
        return session.cpu.provedMillis()
                >= MIN_CPU_SHARE_FOR_DISK * session.target.asked().cpuMillis();
    }

    private void measureCpu(List<VerifierSession> sessions) throws InterruptedException {
        new Phase(
                        "finish the computation",
                        ChallengeCost.CPU_LIMIT,
                        session -> session.cpu.square(session.wire(), nanoTime))
                .run(sessions, nanoTime);
        Phase.of("prove the computation", ChallengeCost.CPU_LIMIT, session -> session.cpu.collectProofs(session.wire()))
                .run(sessions, nanoTime);
    }

    private void measureSpace(Medium medium, List<VerifierSession> sessions) throws InterruptedException {
        Duration fillLimit = sessions.stream()
                .map(session -> ChallengeCost.fillLimit(medium, session.target.asked()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        for (int i = 1; i <= ChallengeCost.STEPS; i++) {
            int step = i;
            Phase.of(
                            "fill more " + medium.noun(),
                            fillLimit,
                            session -> session.space(medium).fill(session.wire(), step))
                    .run(sessions, nanoTime);
            Phase.of(
                            "read from " + medium.noun(),
                            ChallengeCost.WALK_LIMIT,
                            session -> session.space(medium).walk(session.wire(), step))
                    .run(sessions, nanoTime);
        }
    }

    private static List<VerifierSession> askedFor(List<VerifierSession> sessions, Function<Capacity, Long> resource) {
        return sessions.stream()
                .filter(session -> session.isActive() && resource.apply(session.target.asked()) > 0)
                .toList();
    }
}
