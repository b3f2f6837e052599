// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.nio.ByteBuffer;

/**
 * How far decided frames have been executed. It is stored atomically with each block, so a node resumes exactly there
 * after a crash.
 *
 * @param frame the number of the last decided frame that produced a block
 * @param taken how many of its transactions are processed
 * @param blockMillis the time of the latest block
 * @param excessGas see {@link BaseFee}
 * @param epochGas the gas used in this epoch
 * @param isSealRequested whether a contract has requested the end of the epoch
 */
record Progress(long frame, int taken, long blockMillis, long excessGas, long epochGas, boolean isSealRequested) {
    static final int BYTES = 4 * Long.BYTES + Integer.BYTES + 1;

    void write(ByteBuffer out) {
        out.putLong(frame).putInt(taken).putLong(blockMillis).putLong(excessGas).putLong(epochGas);
        out.put((byte) (isSealRequested ? 1 : 0));
    }

    static Progress read(ByteBuffer in) {
        return new Progress(in.getLong(), in.getInt(), in.getLong(), in.getLong(), in.getLong(), in.get() == 1);
    }
}
