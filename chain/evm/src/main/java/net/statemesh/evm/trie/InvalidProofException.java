// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.trie;

/** Thrown for a proof that shows neither a key's value nor its absence, or that has unused nodes. */
public final class InvalidProofException extends Exception {
    InvalidProofException(String message) {
        super(message);
    }
}
