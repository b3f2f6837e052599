// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.util.List;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;

/** Stores the moves from a zone's former pot until their deposits have been made. */
public interface MoveLedger {
    /** The deposit is the input of the wallet's signed call to the new pot. */
    record Move(Address wallet, long micros, long deadline, Bytes deposit) {}

    /**
     * Stores a move, and requests its amount from the former pot. It throws a StateMeshException if that amount is not available, if the wallet
     * has another open move, or if it has seen this one before.
     */
    void begin(Move move);

    List<Move> open();

    void end(Move move);
}
