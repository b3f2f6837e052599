// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import net.statemesh.cli.Session;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.client.Submission;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.directory.Registration;
import net.statemesh.directory.ZoneRegistry;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import picocli.CommandLine.Mixin;

/** An account that changes the registry of regions and zones. */
public final class RegistryAccount {
    private final Sender sender;

    /** Mixin: {@code --key} and its password. */
    public static final class KeyOption {
        @Mixin
        private final AccountKey key = new AccountKey();

        public RegistryAccount open(Session session, ChainClient chain) {
            return new RegistryAccount(session, chain, key.read(session));
        }
    }

    public RegistryAccount(Session session, ChainClient chain, SigningKey key) {
        sender = new Sender(session, chain, key);
    }

    public ChainState state() {
        return sender.state();
    }

    /** Starts a change from the registry's latest state. */
    public Registration begin() {
        return new Registration(ZoneRegistry.read(state()), sender.address());
    }

    /** Throws if the registry would refuse these calls. It changes nothing. */
    public void check(List<Bytes> calls) {
        Optional<Address> to = Optional.of(ContractsV2.REGISTRY.address());
        JsonNode call = Submission.message(sender.address(), to, BigInteger.ZERO, RegistryCalls.multicall(calls));
        sender.client().call("eth_call", call, "latest");
    }

    /** Makes all calls or none, and waits for the result. */
    public void send(List<Bytes> calls) {
        if (!calls.isEmpty()) {
            sender.call(ContractsV2.REGISTRY, RegistryCalls.multicall(calls));
        }
    }

    public void pay(Address recipient, BigInteger wei) {
        sender.client().awaitReceipt(sender.submit(recipient, wei, Bytes.EMPTY, 0));
    }
}
