// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.math.BigInteger;
import java.time.Duration;
import net.statemesh.vdf.Discriminant;
import net.statemesh.vdf.Form;
import net.statemesh.vdf.Statement;

/**
 * The work of a CPU challenge: parallel lanes of sequential squarings, each with a Wesolowski proof.
 *
 * @param squarings the number in each lane
 */
record CpuWork(int lanes, long squarings) {
    /** The asked CPU needs this time for the work. */
    static final Duration WINDOW = Duration.ofSeconds(2);

    /** This time is not counted. It covers a round trip, or most of a retransmission. */
    static final Duration NETWORK_ALLOWANCE = Duration.ofMillis(250);

    static final int MAX_LANES = 512;

    /** The length of each of a form's two coefficients in a proof. */
    static final int COEFFICIENT_BYTES = 64;

    /** Two lanes for each core let a machine with slow cores use more of them. */
    private static final int MILLIS_PER_LANE = 500;

    /** It has 1024 bits, and is derived from the seed "StateMesh capacity 1". */
    static final Discriminant GROUP = Discriminant.of(new BigInteger(
            "ec186a0384ced4f2e2f92f7a2db9285bf1f9c3126f68836d9e0ae198b1b76e56"
                    + "82426a5ec9f3cf349d04e14ae2bd38df084e53c14a2f48ef21380226cfc7a85f"
                    + "eaefc63405b3d0ee146563fddd15b996109535bd0a2cc04b2dbd118010af9233"
                    + "01a4abfd1a155f2df65b732b2cb78f3d259f001285b5c6f4a426262eefd3d4e7",
            16));

    static CpuWork of(long cpuMillis, long coreSpeed) {
        int lanes = Math.clamp(Math.ceilDiv(cpuMillis, MILLIS_PER_LANE), 1, MAX_LANES);
        return new CpuWork(lanes, Math.max(1, cpuMillis * coreSpeed * WINDOW.toSeconds() / 1000 / lanes));
    }

    static long provedMillis(long askedMillis, Duration elapsed) {
        long counted = elapsed.minus(NETWORK_ALLOWANCE).toMillis();
        return askedMillis * WINDOW.toMillis() / Math.max(WINDOW.toMillis(), counted);
    }

    Statement statement(Form input) {
        return new Statement(GROUP, input, squarings, new byte[1]);
    }

    static Form form(BigInteger a, BigInteger b) {
        return new Form(a, b, b.pow(2).add(GROUP.absolute()).divide(a.shiftLeft(2)));
    }

    /** Returns the first coefficient of the result in a valid proof, which ends with the result and one more form. */
    static BigInteger result(byte[] proof) {
        return new BigInteger(1, proof, proof.length - 4 * COEFFICIENT_BYTES, COEFFICIENT_BYTES);
    }
}
