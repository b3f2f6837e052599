// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.io.IOException;
import java.security.SecureRandom;
import net.statemesh.api.node.NodeStanding.Capacity;
import org.jspecify.annotations.Nullable;

/** The verifier's side of a memory or disk proof. Each walk covers all data so far, so only the last one is verified. */
final class SpaceCheck {
    /** One part in this many is left for page tables and file system metadata. */
    private static final int METADATA_DIVISOR = 100;

    private final Medium medium;
    private final Capacity asked;
    private final long overheadBytes;
    private final byte[] dataSeed = ProverPod.newSeed();
    private @Nullable Walk lastWalk;
    private byte[] values = new byte[0];
    private int provedSteps;

    /** @param overheadBytes the part that counts as proved without holding data */
    SpaceCheck(Medium medium, Capacity asked, long overheadBytes) {
        this.medium = medium;
        this.asked = asked;
        this.overheadBytes = overheadBytes;
    }

    void fill(Wire wire, int step) throws IOException {
        request(wire, Wire.FILL, step, dataSeed);
        wire.out.writeShort(ProverPod.cores(asked));
        wire.out.flush();
        wire.read(1);
    }

    void walk(Wire wire, int step) throws IOException {
        byte[] seed = ProverPod.newSeed();
        request(wire, Wire.WALK, step, seed);
        wire.out.flush();
        values = wire.read(medium.reads);
        lastWalk = new Walk(medium, chunks(step), seed);
        provedSteps = step;
    }

    boolean isForged() {
        return lastWalk != null && !lastWalk.verify(dataSeed, values, new SecureRandom());
    }

    long provedBytes() {
        return bytes(provedSteps);
    }

    private void request(Wire wire, int code, int step, byte[] seed) throws IOException {
        wire.out.write(code);
        wire.out.writeUTF(medium.name());
        wire.out.writeLong(chunks(step));
        wire.out.write(seed);
    }

    private long bytes(int step) {
        return ChallengeCost.bytes(medium, asked) * step / ChallengeCost.STEPS;
    }

    private long chunks(int step) {
        long data = bytes(step) - overheadBytes;
        return Math.max(1, Math.ceilDiv(data - data / METADATA_DIVISOR, medium.chunkBytes));
    }
}
