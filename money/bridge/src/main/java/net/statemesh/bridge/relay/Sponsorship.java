// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.relay;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Policy;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Call;

/**
 * Asks one attester after the other to pay the gas of a signed withdrawal, which can succeed only once.
 *
 * @param warnings receives the failure of each attester
 */
public record Sponsorship(Bridge bridge, HttpAttesters attesters, Consumer<String> warnings) {
    /** Returns the receipt, after checking that it is that of a new transfer of this amount to this recipient. */
    public JsonNode send(Call withdrawal, Address recipient, long micros) {
        long firstId = bridge.minter().sentCount();
        for (Policy.Member member : bridge.route().policy().attesters()) {
            try {
                Optional<JsonNode> receipt =
                        attesters.sponsor(member, withdrawal).map(bridge.home()::awaitSuccess);
                if (receipt.isPresent()
                        && bridge.minter().transfersIn(receipt.get().path("logs")).stream()
                                .anyMatch(sent -> sent.id() >= firstId
                                        && sent.recipient().equals(recipient)
                                        && sent.amountMicros() == micros)) {
                    return receipt.get();
                }
            } catch (StateMeshException e) {
                warnings.accept(member.operator() + ": " + e.sentence());
            }
        }
        throw PaymentErrors.error(
                BridgeErrors.WAITING,
                "The wallet has no MESH for gas, and no attester confirmed that it sent the withdrawal.",
                "wait 10 minutes until the signature expires, and check statemesh wallet balance before you try again");
    }
}
