// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.trie;

import net.statemesh.evm.type.Bytes;

/** Thrown if a referenced node is missing, which means that the store is corrupt. */
public final class MissingNodeException extends IllegalStateException {
    MissingNodeException(Bytes place) {
        super("the trie has no node at " + place + ", which its parent references");
    }
}
