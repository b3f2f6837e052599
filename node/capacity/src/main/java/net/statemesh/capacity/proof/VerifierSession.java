// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import net.statemesh.api.node.NodeStanding.Capacity;
import net.statemesh.capacity.proof.Measurement.Outcome;
import net.statemesh.daemon.Retry;
import org.jspecify.annotations.Nullable;

/** The evidence from one prover. A prover that fails a phase keeps what it has proved, and takes no part in later phases. */
final class VerifierSession {
    private static final Duration RECONNECT = Duration.ofMillis(500);
    private static final int MAX_CONNECTS = 240;

    final Target target;
    final CpuCheck cpu;
    private final SpaceCheck memory;
    private final SpaceCheck disk;
    private @Nullable Wire wire;
    private Outcome outcome = Outcome.UNREACHABLE;
    private long bitsPerSecond;
    private String failure = "";
    private String ownFailure = "";

    VerifierSession(Target target, long coreSpeed) {
        this.target = target;
        Capacity asked = target.asked();
        cpu = new CpuCheck(asked.cpuMillis(), coreSpeed);
        memory = new SpaceCheck(Medium.MEMORY, asked, ProverPod.overheadBytes(asked, coreSpeed));
        disk = new SpaceCheck(Medium.DISK, asked, 0);
    }

    void start() throws IOException {
        Wire opened = new Retry(
                        MAX_CONNECTS,
                        _ -> RECONNECT,
                        e -> e instanceof IOException && !Thread.currentThread().isInterrupted())
                .call(() -> Wire.connect(target));
        wire = opened;
        opened.out.write(Wire.WARM_UP);
        opened.out.flush();
        opened.read(1);
        outcome = Outcome.MEASURED;
    }

    /** Returns whether all data came in time. */
    boolean measureBandwidth(Duration limit) throws InterruptedException {
        bitsPerSecond = BandwidthCheck.measure(target, limit);
        return bitsPerSecond
                == Math.min(BandwidthCheck.MAX_BITS_PER_SECOND, target.asked().bitsPerSecond());
    }

    Wire wire() {
        return Objects.requireNonNull(wire);
    }

    SpaceCheck space(Medium medium) {
        return medium == Medium.MEMORY ? memory : disk;
    }

    boolean isActive() {
        return failure.isEmpty();
    }

    void proverFailed(String message) {
        failure = message;
        disconnect();
    }

    /** The prover stays in the lock step if it can, so that related provers do not get its share of a machine. */
    void verifierFailed(String message) {
        ownFailure = message;
    }

    void disconnect() {
        try {
            if (wire != null) {
                wire.close();
            }
        } catch (IOException _) {
            // The evidence is complete, and the descriptor is released in any case.
        }
    }

    /** Verifies the evidence. */
    Measurement result() {
        if (cpu.isForged() || memory.isForged() || disk.isForged()) {
            return new Measurement(Outcome.MEASURED, Capacity.NONE, 1, "The prover sent an invalid proof.");
        }
        if (!ownFailure.isEmpty()) {
            return new Measurement(Outcome.VERIFIER_FAILED, Capacity.NONE, 0, ownFailure);
        }
        if (outcome == Outcome.UNREACHABLE) {
            return new Measurement(outcome, Capacity.NONE, 1, failure);
        }
        Capacity asked = target.asked();
        Capacity proved = new Capacity(cpu.provedMillis(), memory.provedBytes(), disk.provedBytes(), bitsPerSecond);
        double slowness = (double) (asked.cpuMillis() - proved.cpuMillis()) / Math.max(1, asked.cpuMillis());
        return new Measurement(outcome, proved, slowness, failure);
    }
}
