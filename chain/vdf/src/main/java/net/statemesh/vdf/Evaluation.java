// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The first phase of the prover, which computes y = x^(2^T) by T sequential squarings.
 *
 * <p>At the positions that its {@link ProofPlan} selects, it stores the current power of x, within a fixed memory
 * budget. After the last squaring, {@link #prove} derives the challenge prime B from the statement and y.
 * {@link ProofGeneration} then computes π = x^floor(2^T / B) from the stored powers, without repeating the squarings.
 *
 * <p>It starts no threads and is not thread-safe. The caller drives it with {@link #advance}, and can report progress,
 * stop or save a {@link #checkpoint} between calls. The proof generation shares its registers, so the two must not run
 * concurrently.
 */
public final class Evaluation {
    private final Statement statement;
    private final ClassGroup group;
    private final FormCodec codec;
    private final ProofPlan plan;
    private final PowerStore powers;
    private final MutableForm current;
    private long position;

    private Evaluation(Statement statement, ClassGroup group, ProofPlan plan) {
        this.statement = statement;
        this.group = group;
        this.plan = plan;
        codec = new FormCodec(group);
        powers = new PowerStore(codec);
        current = group.newForm();
    }

    /**
     * Starts a new evaluation.
     *
     * @throws UnsupportedOperationException if the backend is unavailable
     */
    public static Evaluation start(Statement statement, Backend backend) {
        ProofPlan plan =
                ProofPlan.of(statement.squarings(), statement.discriminant().bits());
        Evaluation evaluation = new Evaluation(statement, new ClassGroup(statement.discriminant(), backend), plan);
        evaluation.current.set(statement.input());
        return evaluation;
    }

    /**
     * Resumes from a checkpoint, with any backend. A forged one can pass, so callers must verify the resulting proof.
     *
     * @throws CheckpointException if the bytes are corrupt or belong to another statement
     */
    public static Evaluation resume(Statement statement, Backend backend, byte[] checkpoint) {
        ClassGroup group = new ClassGroup(statement.discriminant(), backend);
        Checkpoint saved = Checkpoint.read(statement, new FormCodec(group), checkpoint);
        Evaluation evaluation = new Evaluation(statement, group, saved.plan());
        evaluation.position = saved.position();
        saved.restore(evaluation.current, evaluation.powers);
        return evaluation;
    }

    /** Performs at most {@code maxSquarings} of the remaining squarings, and returns how many. */
    public long advance(long maxSquarings) {
        long end = Math.min(statement.squarings(), position + Math.max(0, maxSquarings));
        long start = position;
        while (position < end) {
            if (position == plan.position(powers.size())) {
                powers.add(current);
            }
            long stop = Math.min(end, plan.position(powers.size()));
            group.square(current, stop - position);
            position = stop;
        }
        return position - start;
    }

    public Statement statement() {
        return statement;
    }

    public Backend backend() {
        return group.backend();
    }

    /** Returns the number of completed squarings. */
    public long position() {
        return position;
    }

    public boolean isDone() {
        return position == statement.squarings();
    }

    /** Serializes the state for {@link #resume}. */
    public byte[] checkpoint() {
        List<byte[]> parts = checkpointParts();
        ByteBuffer all =
                ByteBuffer.allocate(parts.stream().mapToInt(part -> part.length).sum());
        parts.forEach(all::put);
        return all.array();
    }

    /** Returns the {@link #checkpoint} in parts, without a copy of the stored powers. Callers must not change them. */
    public List<byte[]> checkpointParts() {
        return Checkpoint.write(statement, codec, plan, position, current, powers);
    }

    /** Returns x^(2^position). */
    public Form value() {
        return current.toForm();
    }

    /**
     * Starts the proof generation.
     *
     * @throws IllegalStateException if squarings remain
     */
    public ProofGeneration prove() {
        if (!isDone()) {
            throw new IllegalStateException(
                    "the evaluation is at " + position + " of " + statement.squarings() + " squarings");
        }
        byte[] output = new byte[codec.length()];
        codec.write(current, output, 0);
        Challenge challenge = Challenge.first(statement, codec.encode(statement.input()), output)
                .orElseThrow(() -> new IllegalStateException("no prime among the candidates of the challenge"));
        return new ProofGeneration(statement, codec, output, challenge.number(), quotientPower(challenge.prime()));
    }

    QuotientPower quotientPower(BigInteger challenge) {
        return new QuotientPower(group, plan, powers, statement.squarings(), challenge);
    }
}
