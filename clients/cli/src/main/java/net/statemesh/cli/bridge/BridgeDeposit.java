// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bridge;

import com.fasterxml.jackson.databind.JsonNode;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.bridge.relay.HttpAttesters;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Sending;
import net.statemesh.cli.Session;
import net.statemesh.cli.wallet.PotOptions;
import net.statemesh.cli.wallet.ZonePot;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.Pot;
import picocli.CommandLine.Option;

/** {@code bridge deposit}. */
final class BridgeDeposit extends TransferCommand {
    @Option(
            names = "--billing",
            description = "Credit the recipient's billing balance in the current zone instead of the wallet.")
    private boolean toBilling;

    BridgeDeposit(Session session) {
        super(session, Direction.DEPOSIT);
    }

    @Override
    JsonNode send(Sending sending, HttpAttesters attesters, Address recipient, long micros) {
        return sending.deposit(recipient, micros, toBilling ? zone(sending.bridge()) : Word.ZERO);
    }

    private Word zone(Bridge bridge) {
        try (ZonePot zone = new PotOptions().open(session, bridge.home())) {
            Pot pot = zone.payments().pot();
            if (!pot.payments().equals(bridge.route().payments())) {
                throw PaymentErrors.error(
                        BridgeErrors.REJECTED,
                        "Nothing was sent, because the zone bills in another stablecoin than this route carries.",
                        "use the route of the token " + pot.token());
            }
            zone.beforeDeposit(session);
            return pot.zone();
        }
    }
}
