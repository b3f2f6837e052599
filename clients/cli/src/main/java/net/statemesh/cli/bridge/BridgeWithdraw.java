// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bridge;

import com.fasterxml.jackson.databind.JsonNode;
import java.security.SecureRandom;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.bridge.relay.HttpAttesters;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Policy;
import net.statemesh.bridge.route.Sending;
import net.statemesh.cli.Session;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Transactor;

/** {@code bridge withdraw}. */
final class BridgeWithdraw extends TransferCommand {
    private static final SecureRandom RANDOM = new SecureRandom();

    BridgeWithdraw(Session session) {
        super(session, Direction.WITHDRAWAL);
    }

    /** A wallet without MESH asks the attesters to send its signed call, which can succeed only once. */
    @Override
    JsonNode send(Sending sending, HttpAttesters attesters, Address recipient, long micros) {
        Bridge bridge = sending.bridge();
        Call call = sending.withdrawal(recipient, micros, Word.of(RANDOM.nextLong(Long.MAX_VALUE)));
        long firstId = bridge.minter().sentCount();
        try {
            return Transactor.shared(bridge.home(), sending.sender()).send(call);
        } catch (StateMeshException e) {
            if (!e.code().equals(PaymentErrors.INSUFFICIENT)) {
                throw e;
            }
        }
        for (Policy.Member member : bridge.route().policy().attesters()) {
            try {
                Optional<JsonNode> receipt = attesters.sponsor(member, call).map(bridge.home()::awaitSuccess);
                if (receipt.isPresent()
                        && bridge.minter().transfersIn(receipt.get().path("logs")).stream()
                                .anyMatch(sent -> sent.id() >= firstId
                                        && sent.recipient().equals(recipient)
                                        && sent.amountMicros() == micros)) {
                    return receipt.get();
                }
            } catch (StateMeshException e) {
                session.console().progress(member.operator() + ": " + e.sentence());
            }
        }
        throw PaymentErrors.error(
                BridgeErrors.WAITING,
                "The wallet has no MESH for gas, and no attester confirmed that it sent the withdrawal.",
                "wait 10 minutes until the signature expires, and check statemesh wallet balance before you try again");
    }
}
