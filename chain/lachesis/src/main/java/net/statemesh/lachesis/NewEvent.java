// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

/**
 * An event whose parents have been checked, but which is not yet in the {@link Dag}.
 *
 * @param creator the validator's index
 * @param parents event numbers, the self-parent first if there is one
 * @param selfParent an event number or {@link Dag#NONE}
 */
@SuppressWarnings("ArrayRecordComponent") // short-lived and never compared
record NewEvent(int creator, int seq, int lamport, int[] parents, int selfParent) implements Examined {}
