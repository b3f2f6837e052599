// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.math.BigInteger;
import java.util.Locale;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.evm.type.Address;
import net.statemesh.join.grant.Bonds;

/** Reads a zone's bonds from the chain node on this control machine. */
public record ChainBonds(String zone) implements Bonds {
    @Override
    public Seen of(String nodeKey) {
        ChainState state = ChainState.at(new ChainClient("http://127.0.0.1:" + ControlMachine.CHAIN_PORT))
                .requireBonds();
        return state.bonds()
                .bondOf(zone, Address.ofHex(nodeKey))
                .map(bond -> new Seen(
                        state.block(),
                        bond.payer().toString().toLowerCase(Locale.ROOT),
                        bond.amountWei().toBigInteger(),
                        bond.isLocked()))
                .orElseGet(() -> new Seen(state.block(), "", BigInteger.ZERO, false));
    }
}
