// SPDX-License-Identifier: Apache-2.0
/**
 * The logic of a chain node. It has no clock, threads or network of its own, so simulations run it in virtual time.
 * Start with {@link net.statemesh.validator.core.ChainCore}.
 *
 * <p>Validators sign finality certificates only for the end of an epoch and on demand. Signing every block would cost
 * each node one signature check per validator and block, for proofs that are rarely read.
 *
 * <p>Pruning is a setting of each node. It deletes in small atomic batches on the thread that writes blocks, so it
 * needs no locks and resumes after a crash.
 */
@NullMarked
package net.statemesh.validator.core;

import org.jspecify.annotations.NullMarked;
