// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.vdf;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.bench.ThreadCost;
import net.statemesh.vdf.Backend;
import net.statemesh.vdf.ClassGroup;
import net.statemesh.vdf.Discriminant;
import net.statemesh.vdf.Evaluation;
import net.statemesh.vdf.ProofGeneration;
import net.statemesh.vdf.Statement;
import net.statemesh.vdf.Verifier;

/**
 * Squaring, proving and verifying. Every rate is taken from the CPU time of this thread, along a chain of squarings so that no input comes
 * twice; the contestants take turns, and a figure is the median of the rounds.
 */
public final class VdfBenchmark implements Benchmark {
    private static final byte[] SEED = "StateMesh bench".getBytes(StandardCharsets.US_ASCII);
    private static final int[] SIZES_BITS = {1024, 2048};
    private static final int EVALUATION_BITS = 2048;
    private static final long EVALUATION_SQUARINGS = 1L << 20;
    private static final long WARM_UP_SQUARINGS = 1 << 15;
    private static final int WARM_UP_PROOFS = 20;
    private static final int WARM_UP_VERIFICATIONS = 200;
    private static final int PROOF_STEP = 1000;
    private static final int RIVAL_STEP = 13_000;
    private static final int PROOFS = 60;
    private static final long SQUARINGS_PER_PROOF = 1000;
    private static final int SQUARINGS_PER_VERIFICATION = 500;
    private static final byte[] KEY = {1};

    @Override
    public String name() {
        return "vdf";
    }

    @Override
    public void run(Figures out) throws Exception {
        for (int bits : SIZES_BITS) {
            SquaringRace.run(out, Discriminant.fromSeed(SEED, bits));
        }
        Discriminant d = Discriminant.fromSeed(SEED, EVALUATION_BITS);
        proof(out, d);
        verification(out, d);
    }

    /**
     * A whole proof of 2^20 squarings; another evaluation of as many squarings takes turns with it, so that both see the same machine. That one is
     * on its way to the longest statement there is, for which it keeps next to nothing: the memory is that of the proof.
     */
    private static void proof(Figures out, Discriminant d) {
        warmUp(d);
        long heapBefore = heapBytes();
        Statement statement = new Statement(d, d.generator(), EVALUATION_SQUARINGS, KEY);
        Evaluation evaluation = Evaluation.start(statement, Backend.fastest());
        evaluation.advance(EVALUATION_SQUARINGS);
        ProofGeneration generation = evaluation.prove();
        Evaluation rival = Evaluation.start(endless(d), Backend.fastest());
        double proofSeconds = 0;
        double evaluationSeconds = 0;
        while (!generation.isDone() || rival.position() < EVALUATION_SQUARINGS) {
            long start = ThreadCost.cpuNanos();
            generation.advance(PROOF_STEP);
            long middle = ThreadCost.cpuNanos();
            rival.advance(Math.min(RIVAL_STEP, EVALUATION_SQUARINGS - rival.position()));
            proofSeconds += (middle - start) / 1e9;
            evaluationSeconds += (ThreadCost.cpuNanos() - middle) / 1e9;
        }
        byte[] proof = generation.proof();
        double heapMebibytes = (heapBytes() - heapBefore) / (double) (1 << 20);
        out.figure("vdf-2048-evaluation-2^20", evaluationSeconds, "s");
        out.figure("vdf-2048-proof-2^20", proofSeconds, "s");
        out.ratio("vdf-2048-proof-to-evaluation", proofSeconds / evaluationSeconds);
        out.figure("vdf-2048-proof-memory", heapMebibytes, "MiB");
        out.figure("vdf-2048-proof-size", proof.length, "bytes");
        if (!rival.value().equals(evaluation.value())) {
            throw new IllegalStateException("two evaluations of one statement disagree");
        }
    }

    private static void warmUp(Discriminant d) {
        Statement statement = new Statement(d, d.generator(), WARM_UP_SQUARINGS, KEY);
        Evaluation evaluation = Evaluation.start(statement, Backend.fastest());
        evaluation.advance(WARM_UP_SQUARINGS);
        // verifications do not warm a prover's way into C, and one short proof is too few calls for the compiler
        for (int i = 0; i < WARM_UP_PROOFS; i++) {
            evaluation.prove().finish();
        }
        byte[] proof = evaluation.prove().finish();
        Verifier verifier = new Verifier(d);
        for (int i = 0; i < WARM_UP_VERIFICATIONS; i++) {
            if (!verifier.verify(statement, proof)) {
                throw new IllegalStateException("a true proof was refused");
            }
        }
    }

    /**
     * Verifications of several proofs, and of the same proofs with π inverted (the costliest kind of wrong proof: only the last comparison finds it),
     * take turns with squarings.
     */
    private static void verification(Figures out, Discriminant d) {
        Verifier verifier = new Verifier(new ClassGroup(d, Backend.fastest()));
        Evaluation squaring = Evaluation.start(endless(d), Backend.fastest());
        double verified = 0;
        double squared = 0;
        double refused = 0;
        for (int i = 0; i < PROOFS; i++) {
            Statement statement = new Statement(d, d.generator(), SQUARINGS_PER_PROOF, new byte[] {(byte) i});
            Evaluation evaluation = Evaluation.start(statement, Backend.fastest());
            evaluation.advance(SQUARINGS_PER_PROOF);
            byte[] proof = evaluation.prove().finish();
            byte[] wrong = withInvertedPower(proof, d.bits());
            long start = ThreadCost.cpuNanos();
            boolean valid = verifier.verify(statement, proof);
            long afterVerification = ThreadCost.cpuNanos();
            squaring.advance(SQUARINGS_PER_VERIFICATION);
            long afterSquarings = ThreadCost.cpuNanos();
            boolean fooled = verifier.verify(statement, wrong);
            refused += (ThreadCost.cpuNanos() - afterSquarings) / 1e9;
            if (!valid || fooled) {
                throw new IllegalStateException("a true proof was refused or a wrong one was taken");
            }
            verified += (afterVerification - start) / 1e9;
            squared += (afterSquarings - afterVerification) / 1e9 / SQUARINGS_PER_VERIFICATION;
        }
        out.figure("vdf-2048-verification", 1e3 * verified / PROOFS, "ms");
        out.figure("vdf-2048-verification-cost", verified / squared, "squarings");
        out.ratio("vdf-2048-refusal-to-verification", refused / verified);
    }

    static Statement endless(Discriminant d) {
        return new Statement(d, d.generator(), Statement.MAX_SQUARINGS, KEY);
    }

    private static byte[] withInvertedPower(byte[] proof, int bits) {
        byte[] wrong = proof.clone();
        for (int i = proof.length - (bits + 15) / 16; i < proof.length; i++) {
            wrong[i] = (byte) ~wrong[i];
        }
        return wrong;
    }

    private static long heapBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
