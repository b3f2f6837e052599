// SPDX-License-Identifier: Apache-2.0
/**
 * Lachesis, the chain's asynchronous Byzantine fault tolerant consensus, which orders a DAG of events into blocks.
 *
 * <p>Start with {@link net.statemesh.lachesis.Lachesis}; {@code docs/internals/lachesis.md} has a worked example.
 * Source: Nguyen, Cronje et al., "Lachesis: Scalable Asynchronous BFT on DAG Streams" (2021), with the rules of
 * Fantom's Opera network.
 *
 * <p>A validator creates signed events. Each refers to its parents: first the creator's previous event, the
 * self-parent, and then recent events of other validators. An event observes all its ancestors. Two events from one
 * creator with the same sequence number are a fork, and an event that observes both proves that the creator is a
 * cheater. A quorum is more than two thirds of the weight.
 *
 * <p>B is a forkless cause of A if A observes B, observes no fork by B's creator, and observes B through events of a
 * quorum of validators that A does not know to be cheaters. This acts as a certificate: any two quorums share an honest
 * validator, so at most one side of a fork is certified. An event is in its self-parent's frame, plus one for each
 * frame in which a quorum of roots are its forkless causes. A root is a creator's first event in a frame.
 *
 * <p>Frame f is decided by votes that are computed instead of sent. A root of frame f + 1 votes yes for a validator if
 * that validator's root of frame f is its forkless cause. A root of a later frame takes the weighted majority of the
 * votes of its forkless causes in the previous frame, and a quorum on one side decides that validator. In the order of
 * descending weight and then ID, the first validator that is decided yes, once all before it are decided no, provides
 * the atropos. The block has all events that the atropos observes and no earlier one did.
 *
 * <p>The application ends an epoch by returning the next validator set for a block ({@code SealingRule}). Frames then
 * restart at 1, and unconfirmed events are dropped.
 *
 * <p>Vector clocks have one entry per validator and not per fork branch, because no event of a cheater counts. The
 * saved state is the event history, which is replayed through the same checks, so a forged file cannot produce a state
 * that valid events could not. Unlike the reference implementation, consensus halts as soon as the known cheaters
 * exceed the tolerated weight.
 */
@NullMarked
package net.statemesh.lachesis;

import org.jspecify.annotations.NullMarked;
