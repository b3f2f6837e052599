// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.pool;

/**
 * How much waits at most.
 *
 * @param transactions of everybody
 * @param bytes of all transactions, as they were sent
 * @param perSender of one account
 * @param gapPerSender how far a nonce may lie ahead of the last one that can run
 */
public record PoolLimits(int transactions, long bytes, int perSender, int gapPerSender) {
    /** Most bytes of one transaction, as geth has it: a larger one would slow down everybody. */
    public static final int MAX_TRANSACTION_BYTES = 128 << 10;

    public static final PoolLimits DEFAULT = new PoolLimits(100_000, 256L << 20, 20_000, 1_024);
}
