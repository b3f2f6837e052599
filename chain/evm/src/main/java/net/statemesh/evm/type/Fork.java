// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.type;

/** The execution rules of a block, from oldest to newest. Stores record the names, so a constant is never renamed. */
public enum Fork {
    CANCUN,
    /** Prague and Osaka together: EIP-2537, 2935, 7623, 7702, 7823, 7883, 7939 and 7951. */
    OSAKA;

    /** Returns whether this fork is {@code other} or a later one. */
    public boolean includes(Fork other) {
        return compareTo(other) >= 0;
    }
}
