// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.client.Submission;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.contracts.RegistryViews;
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
        return call(contract.address(), wei, input);
    }

    /** Throws if the registry would refuse one of these calls. */
    void checkRegistry(List<Bytes> calls) {
        byContract(calls)
                .forEach((to, batch) -> client.call(
                        "eth_call",
                        Submission.message(address(), Optional.of(to), BigInteger.ZERO, RegistryCalls.multicall(batch)),
                        "latest"));
    }

    /** Sends calls to the registry in one transaction. Those that must pass through a zone's {@link ZoneDelegation} take another. */
    ObjectNode callRegistry(List<Bytes> calls) {
        Map<Address, List<Bytes>> batches = byContract(calls);
        if (batches.size() > 1) {
            checkRegistry(calls);
        }
        ObjectNode result = JsonNodeFactory.instance.objectNode();
        batches.forEach((to, batch) -> result.setAll(call(to, BigInteger.ZERO, RegistryCalls.multicall(batch))));
        return result;
    }

    private Map<Address, List<Bytes>> byContract(List<Bytes> calls) {
        RegistryViews registry = state().registry();
        return calls.stream()
                .collect(Collectors.groupingBy(
                        call -> RegistryCalls.ownedZone(call)
                                .flatMap(zone -> registry.find(RegistryEntry.Kind.ZONE, zone))
                                .filter(this::hasDelegated)
                                .map(RegistryEntry::owner)
                                .orElse(ContractsV2.REGISTRY.address()),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    boolean hasDelegated(RegistryEntry zone) {
        return new ZoneDelegation(address(), zone.name()).holds(zone);
    }

    private ObjectNode call(Address contract, BigInteger wei, Bytes input) {
        String hash = submit(contract, wei, input, SYSTEM_CONTRACT_MARGIN_GAS);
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
