// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import net.statemesh.contracts.TowerTask;
import net.statemesh.vdf.Backend;
import net.statemesh.vdf.CheckpointException;
import net.statemesh.vdf.Evaluation;
import net.statemesh.vdf.ProofGeneration;
import net.statemesh.vdf.Verifier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the proof of a task, reusing a stored proof or checkpoint if possible. Disk errors are only logged, because
 * a tower that stops growing is jailed.
 */
final class ProofWork {
    private static final Logger LOG = LoggerFactory.getLogger(ProofWork.class);

    /** The squarings between cancellation checks, which take a few milliseconds. */
    private static final int STEP = 1_000;

    /** A checkpoint has up to 56 MiB, so more frequent writes would wear out disks. */
    private static final Duration BETWEEN_CHECKPOINTS = Duration.ofMinutes(2);

    private final TowerFolder folder;
    private final TowerTask task;
    private final BooleanSupplier isWanted;

    /** Once {@code isWanted} returns false, the job saves a checkpoint and throws CancellationException. */
    ProofWork(TowerFolder folder, TowerTask task, BooleanSupplier isWanted) {
        this.folder = folder;
        this.task = task;
        this.isWanted = isWanted;
    }

    /** Returns a verified proof. */
    byte[] proof() {
        Verifier verifier = new Verifier(task.statement().discriminant());
        Optional<byte[]> kept =
                read(() -> folder.proof(task)).filter(proof -> verifier.verify(task.statement(), proof));
        if (kept.isPresent()) {
            return kept.get();
        }
        byte[] proof = compute(evaluation());
        if (!verifier.verify(task.statement(), proof)) {
            write(folder::dropCheckpoint);
            throw new IllegalStateException("this machine computed an invalid proof: check its memory and CPU");
        }
        write(() -> folder.keep(task, proof));
        return proof;
    }

    private Evaluation evaluation() {
        Optional<byte[]> checkpoint = read(folder::checkpoint);
        if (checkpoint.isPresent()) {
            try {
                return Evaluation.resume(task.statement(), Backend.fastest(), checkpoint.get());
            } catch (CheckpointException e) {
                LOG.info("event=checkpoint-unused cause=\"{}\"", e.getMessage());
            }
        }
        return Evaluation.start(task.statement(), Backend.fastest());
    }

    private byte[] compute(Evaluation evaluation) {
        long keptNanos = System.nanoTime();
        while (!evaluation.isDone()) {
            cancelUnlessWanted(evaluation);
            if (System.nanoTime() - keptNanos > BETWEEN_CHECKPOINTS.toNanos()) {
                write(() -> folder.keepCheckpoint(evaluation.checkpointParts()));
                keptNanos = System.nanoTime();
            }
            evaluation.advance(STEP);
        }
        ProofGeneration generation = evaluation.prove();
        while (!generation.isDone()) {
            cancelUnlessWanted(evaluation);
            generation.advance(STEP);
        }
        return generation.proof();
    }

    private void cancelUnlessWanted(Evaluation evaluation) {
        if (!isWanted.getAsBoolean()) {
            write(() -> folder.keepCheckpoint(evaluation.checkpointParts()));
            throw new CancellationException();
        }
    }

    private interface Reading {
        Optional<byte[]> get() throws IOException;
    }

    private interface Writing {
        void run() throws IOException;
    }

    private static Optional<byte[]> read(Reading reading) {
        try {
            return reading.get();
        } catch (IOException e) {
            LOG.warn("event=tower-not-read cause=\"{}\"", e.toString());
            return Optional.empty();
        }
    }

    private static void write(Writing writing) {
        try {
            writing.run();
        } catch (IOException e) {
            LOG.warn("event=tower-not-kept cause=\"{}\"", e.toString());
        }
    }
}
