// SPDX-License-Identifier: Apache-2.0
/**
 * Lachesis, the chain's asynchronous Byzantine fault tolerant consensus, which orders a DAG of events into blocks.
 *
 * <p>Start with {@link net.statemesh.lachesis.Lachesis}; {@code docs/internals/lachesis.md} explains the algorithm.
 * Source: Nguyen, Cronje et al., "Lachesis: Scalable Asynchronous BFT on DAG Streams" (2021), with the rules of
 * Fantom's Opera network.
 */
@NullMarked
package net.statemesh.lachesis;

import org.jspecify.annotations.NullMarked;
