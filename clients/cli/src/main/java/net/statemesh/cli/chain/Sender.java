// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.client.Submission;
import net.statemesh.contracts.SystemContract;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;

/**
 * Signs and sends the transactions of one account. A call that would fail is refused by the estimate, before it costs
 * gas. Nonces come from the node, so submissions must not overlap.
 */
record Sender(Session session, ChainClient client, SigningKey signer) {
    /** The end of an epoch may come between the estimate and the block, and make a call write more. Unused gas costs nothing. */
    private static final long SYSTEM_CONTRACT_MARGIN_GAS = 150_000;

    Address address() {
        return signer.address();
    }

    /** Returns the hash of the transaction, without waiting for it. */
    String submit(Address recipient, BigInteger wei, Bytes input, long marginGas) {
        Submission submission = new Submission(client::call, signer, Optional.of(recipient), wei, input);
        String hash = submission.send(submission.estimate(marginGas));
        session.console().progress("sent " + hash);
        return hash;
    }

    ObjectNode call(SystemContract contract, Bytes input) {
        return call(contract, BigInteger.ZERO, input);
    }

    /** Waits for the call and throws if it failed. Returns a result document that names the transaction. */
    ObjectNode call(SystemContract contract, BigInteger wei, Bytes input) {
        String hash = submit(contract.address(), wei, input, SYSTEM_CONTRACT_MARGIN_GAS);
        if (!client.awaitReceipt(hash).path("status").asText().equals("0x1")) {
            throw new StateMeshException(
                    ChainErrors.REFUSED,
                    "The transaction failed, because the chain's state changed after it was checked.",
                    List.of(hash),
                    List.of("run the command again"));
        }
        return JsonNodeFactory.instance.objectNode().put("transaction", hash);
    }

    /** The latest state, which includes the calls so far. */
    ChainState state() {
        return ChainState.at(client);
    }
}
