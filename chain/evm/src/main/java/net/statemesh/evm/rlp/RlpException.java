// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.rlp;

/** Thrown for input that is not canonical RLP, or is nested too deeply. */
public final class RlpException extends Exception {
    public RlpException(String message) {
        super(message);
    }
}
