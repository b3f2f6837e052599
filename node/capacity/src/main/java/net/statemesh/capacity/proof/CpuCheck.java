// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import net.statemesh.vdf.Form;
import net.statemesh.vdf.HashedForm;
import net.statemesh.vdf.Verifier;

/** The verifier's side of a CPU proof. Only the results are timed, and the proofs that follow must match them. */
final class CpuCheck {
    private final long askedMillis;
    private final CpuWork work;
    private final List<Form> inputs = new ArrayList<>();
    private final List<BigInteger> results = new ArrayList<>();
    private final List<byte[]> proofs = new ArrayList<>();
    private long timedMillis;

    CpuCheck(long askedMillis, long coreSpeed) {
        this.askedMillis = askedMillis;
        work = CpuWork.of(askedMillis, coreSpeed);
        for (int lane = 0; askedMillis > 0 && lane < work.lanes(); lane++) {
            inputs.add(HashedForm.of(CpuWork.GROUP, ProverPod.newSeed()).form());
        }
    }

    /** Returns whether the results came in time for all of the asked CPU. */
    boolean square(Wire wire, LongSupplier nanoTime) throws IOException {
        long start = nanoTime.getAsLong();
        wire.out.write(Wire.SQUARE);
        wire.out.writeShort(work.lanes());
        wire.out.writeLong(work.squarings());
        for (Form input : inputs) {
            wire.writeField(input.a().toByteArray());
            wire.writeField(input.b().toByteArray());
        }
        wire.out.flush();
        while (results.size() < work.lanes()) {
            results.add(new BigInteger(wire.readField()));
        }
        timedMillis = CpuWork.provedMillis(askedMillis, Duration.ofNanos(nanoTime.getAsLong() - start));
        return timedMillis == askedMillis;
    }

    void collectProofs(Wire wire) throws IOException {
        wire.out.write(Wire.PROVE);
        wire.out.flush();
        while (proofs.size() < work.lanes()) {
            proofs.add(wire.readField());
        }
    }

    boolean isForged() {
        Verifier verifier = new Verifier(CpuWork.GROUP);
        return !IntStream.range(0, proofs.size())
                .allMatch(lane -> verifier.verify(work.statement(inputs.get(lane)), proofs.get(lane))
                        && CpuWork.result(proofs.get(lane)).equals(results.get(lane)));
    }

    long provedMillis() {
        return proofs.size() == work.lanes() ? timedMillis : 0;
    }
}
