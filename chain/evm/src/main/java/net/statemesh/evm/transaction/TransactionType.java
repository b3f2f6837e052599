// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.transaction;

import net.statemesh.evm.type.Fork;

/** The envelopes of EIP-2718. */
public enum TransactionType {
    LEGACY(-1),
    /** EIP-2930. */
    ACCESS_LIST(1),
    /** EIP-1559. */
    DYNAMIC_FEE(2),
    /** EIP-4844, without blob data. The StateMesh chain rejects this type. */
    BLOB(3),
    /** EIP-7702. */
    SET_CODE(4);

    private final int firstByte;

    TransactionType(int firstByte) {
        this.firstByte = firstByte;
    }

    /** Returns the type byte, or -1 for legacy transactions. */
    public int firstByte() {
        return firstByte;
    }

    /** Prefixes the RLP list of a transaction, signing payload or receipt with the type byte, if any. */
    public byte[] envelope(byte[] list) {
        if (this == LEGACY) {
            return list;
        }
        byte[] typed = new byte[1 + list.length];
        typed[0] = (byte) firstByte;
        System.arraycopy(list, 0, typed, 1, list.length);
        return typed;
    }

    /** Returns whether the fork knows this type. */
    public boolean isPartOf(Fork fork) {
        return this != SET_CODE || fork.includes(Fork.OSAKA);
    }

    /** Returns whether the type has a maximum fee and a priority fee (EIP-1559) instead of one gas price. */
    public boolean hasDynamicFee() {
        return this != LEGACY && this != ACCESS_LIST;
    }
}
