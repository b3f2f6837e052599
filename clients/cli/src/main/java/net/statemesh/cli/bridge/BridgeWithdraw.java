// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bridge;

import com.fasterxml.jackson.databind.JsonNode;
import java.security.SecureRandom;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.relay.HttpAttesters;
import net.statemesh.bridge.relay.Sponsorship;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Direction;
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
        try {
            return Transactor.shared(bridge.home(), sending.sender()).send(call);
        } catch (StateMeshException e) {
            if (!e.code().equals(PaymentErrors.INSUFFICIENT)) {
                throw e;
            }
        }
        return new Sponsorship(bridge, attesters, session.console()::progress).send(call, recipient, micros);
    }
}
