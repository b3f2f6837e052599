// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.client.ChainState;
import net.statemesh.client.KeyFile;
import net.statemesh.client.Submission;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.launcher.folder.ZoneFolder;

/** The key with which a zone changes its own entry in the registry: the owner's on the zone's own chain, and a delegate's on a shared network. */
public final class ZoneAuthority {
    private static final long MARGIN_GAS = 150_000;
    private static final Logger LOG = Logger.getLogger(ZoneAuthority.class.getName());

    private final ChainClient chain;
    private final SigningKey key;
    private final String zone;

    public ZoneAuthority(ChainClient chain, SigningKey key, String zone) {
        this.chain = chain;
        this.key = key;
        this.zone = zone;
    }

    /** The file is among the secrets that all control machines share. */
    public static Path delegateKey(ZoneFolder folder) {
        return folder.pki().resolve("shared/delegate.key");
    }

    /** Returns empty unless the zone is on a shared network. */
    public static Optional<ZoneAuthority> delegated(ControlMachine machine) {
        return OwnChain.hasFullNodes(machine.settings())
                ? Optional.of(of(machine, delegateKey(machine.folder())))
                : Optional.empty();
    }

    static ZoneAuthority of(ControlMachine machine, Path key) {
        return new ZoneAuthority(
                new ChainClient("http://127.0.0.1:" + ControlMachine.CHAIN_PORT),
                KeyFile.read(key),
                machine.settings().name());
    }

    SigningKey key() {
        return key;
    }

    String zone() {
        return zone;
    }

    public ChainState state() {
        return ChainState.at(chain);
    }

    /** Makes all calls or none, and waits for the result. Calls that would fail are not sent, so retries cost no gas. */
    public void send(String purpose, List<Bytes> calls) {
        Submission submission = new Submission(
                chain::call, key, Optional.of(contract()), BigInteger.ZERO, RegistryCalls.multicall(calls));
        String hash = submission.send(submission.estimate(MARGIN_GAS));
        if (!chain.awaitReceipt(hash).path("status").asText().equals("0x1")) {
            throw new StateMeshException(
                    ChainClientErrors.NOT_ADMITTED,
                    "the chain refused to " + purpose + " in transaction " + hash + ".",
                    "statemesh chain zones list");
        }
        LOG.log(Level.INFO, "event=chain-registry-changed change=\"{0}\" transaction={1}", new Object[] {purpose, hash
        });
    }

    /** A delegate calls the contract that holds the entry. A call to an ordinary account would succeed without an effect. */
    private Address contract() {
        return state().registry()
                .find(RegistryEntry.Kind.ZONE, zone)
                .map(RegistryEntry::owner)
                .filter(owner -> !chain.call("eth_getCode", owner.toString(), "latest")
                        .asText()
                        .equals("0x"))
                .orElse(ContractsV2.REGISTRY.address());
    }
}
