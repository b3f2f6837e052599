// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger;

import net.statemesh.evm.type.Word;

/** Thrown when a store is opened with the genesis of another chain. */
public final class WrongChainException extends Exception {
    WrongChainException(Word stored, Word expected) {
        super("the folder has the chain that begins with block " + stored
                + "; the network's file describes one that begins with " + expected);
    }
}
