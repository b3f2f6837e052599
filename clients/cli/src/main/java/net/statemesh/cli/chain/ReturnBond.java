// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.client.Amounts;
import net.statemesh.client.ChainState;
import net.statemesh.contracts.Bond;
import net.statemesh.contracts.BondCalls;
import net.statemesh.contracts.ContractsV3;
import net.statemesh.evm.type.Address;
import picocli.CommandLine.Parameters;

/** {@code chain bond return} withdraws an application bond, or gives notice if it is still held. */
final class ReturnBond extends ContractCommand {
    @Parameters(index = "0", paramLabel = "ZONE", description = "Name of the zone.")
    private String zone = "";

    @Parameters(index = "1", paramLabel = "NODE_KEY", description = "Address of the node's key.")
    private String nodeKey = "";

    ReturnBond(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        Address node = ShowAccount.parse(nodeKey);
        Sender payer = sender();
        ChainState state = payer.state().requireBonds();
        Bond bond = bond(state, node);
        String amount = Amounts.text(bond.amountWei().toBigInteger());
        if (bond.isReturnable(state.time())) {
            return report(
                    payer.call(ContractsV3.BONDS, BondCalls.withdraw(zone, node))
                            .put("returned", true),
                    "Returned the bond of " + amount + " to " + bond.payer() + ".");
        }
        ObjectNode result = payer.call(ContractsV3.BONDS, BondCalls.giveNotice(zone, node));
        Instant end = bond(payer.state(), node).returnableAt().orElseThrow();
        return report(
                result.put("returned", false).put("returnableAt", end.toString()),
                "You have given notice. To withdraw the bond of " + amount + ", run this command again after " + end
                        + ", or when the zone has revoked the node.");
    }

    private Bond bond(ChainState state, Address node) {
        return state.bonds()
                .bondOf(zone, node)
                .orElseThrow(() -> new StateMeshException(
                        ChainErrors.NOT_FOUND,
                        "The node key " + node + " has no bond for the zone " + zone + ".",
                        "check the zone's name and the key; the bond may have been returned already"));
    }
}
