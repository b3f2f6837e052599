// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.route;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Transactor;

/** Starts transfers with the {@link TransferCalls} of a wallet whose key is at hand. */
public record Sending(Bridge bridge, SigningKey sender) {
    private static final Duration VALIDITY = Duration.ofMinutes(10);

    public JsonNode deposit(Address recipient, long micros, Word zone) {
        List<Call> calls = new TransferCalls(bridge, sender.address()).deposit(recipient, micros, zone);
        Transactor account = Transactor.shared(bridge.foreign(), sender);
        calls.subList(0, calls.size() - 1).forEach(account::send);
        return account.send(calls.getLast());
    }

    /** Signs a call that burns tokens. Any account can send it, and it works once for each salt. */
    public Call withdrawal(Address recipient, long micros, Word salt) {
        long deadline = bridge.home().block().timeSeconds() + VALIDITY.toSeconds();
        return new TransferCalls(bridge, sender.address())
                .withdrawal(recipient, micros, salt, deadline)
                .signedBy(sender);
    }
}
