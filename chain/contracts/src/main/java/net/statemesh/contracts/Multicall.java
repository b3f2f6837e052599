// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;

/** An implementation of the Multicall3 interface. A network file carries a copy of its code, so a later change affects only new chains. */
public final class Multicall {
    /** The address at which wallets and libraries expect the contract. */
    public static final Address ADDRESS = Address.ofHex("0xca11bde05977b3631167028862be2a173976ca11");

    private Multicall() {}

    public static Bytes runtimeCode() {
        return SystemContract.named("Multicall", 1).runtimeCode();
    }
}
