// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import java.math.BigInteger;
import java.util.List;
import net.statemesh.cli.Session;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.contracts.RegistryEntry;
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
            return new RegistryAccount(session, chain, read(session));
        }

        public SigningKey read(Session session) {
            return key.read(session);
        }

        public boolean isNamed() {
            return key.isNamed();
        }
    }

    public RegistryAccount(Session session, ChainClient chain, SigningKey key) {
        sender = new Sender(session, chain, key);
    }

    public ChainState state() {
        return sender.state();
    }

    /** Starts a change from the registry's latest state, in which the zones that the account has delegated count as its own. */
    public Registration begin() {
        ZoneRegistry registry = ZoneRegistry.read(state());
        List<RegistryEntry> zones = registry.zones().stream()
                .map(zone -> sender.hasDelegated(zone)
                        ? new RegistryEntry(
                                zone.name(),
                                zone.region(),
                                sender.address(),
                                zone.isLive(),
                                zone.endpoints(),
                                zone.ranges())
                        : zone)
                .toList();
        return new Registration(new ZoneRegistry(registry.regions(), zones), sender.address());
    }

    /** Lets another account admit the nodes of this account's zone, and set its endpoints. */
    public void delegate(String zone, Address delegate) {
        new ZoneDelegation(sender.address(), zone).delegateTo(sender, delegate);
    }

    /** Throws if the registry would refuse these calls. It changes nothing. */
    public void check(List<Bytes> calls) {
        sender.checkRegistry(calls);
    }

    /** Makes the calls, and waits for the result. */
    public void send(List<Bytes> calls) {
        sender.callRegistry(calls);
    }

    public void pay(Address recipient, BigInteger wei) {
        sender.client().awaitReceipt(sender.submit(recipient, wei, Bytes.EMPTY, 0));
    }
}
