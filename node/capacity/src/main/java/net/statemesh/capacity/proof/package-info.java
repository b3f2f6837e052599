// SPDX-License-Identifier: Apache-2.0
/**
 * Measures the CPU, memory, disk and bandwidth of nodes. Start with {@code CapacityVerifier}, which runs on a control
 * machine, and {@code Prover}, which runs in a pod.
 *
 * <p>Up to 64 related provers begin each phase together, and hold their data until the challenge ends. A prover that
 * misses a time limit keeps what it has proved and skips the remaining phases. An invalid proof voids its whole result.
 * If the verifier itself is paused during a phase, a bad result of that phase does not count.
 *
 * <p>The CPU phase times two lanes of VDF squarings per core, whose proofs follow untimed. The bandwidth phase counts
 * the pseudorandom data that arrives in time. The memory and disk phases have eight steps, each of which adds chunks
 * and then makes dependent reads within a time limit.
 *
 * <p>Argon2id only derives a chunk's key, because its long output can be regenerated from a few stored values. A pass
 * of data-dependent reads and writes expands the key, so that regenerating a chunk for each read takes longer than the
 * limit. The verifier regenerates the chunks of a few random reads.
 */
@NullMarked
package net.statemesh.capacity.proof;

import org.jspecify.annotations.NullMarked;
