// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;

/** The last step of leaving: it returns the bonds of a machine that is in no zone. */
public record BondReturn(PublicChain chain, Optional<SigningKey> ownerKey, Steps steps) {
    private static final Duration REVOCATION_TIMEOUT = Duration.ofMinutes(1);

    public static boolean isDue() throws IOException {
        return !BondRecord.zones().isEmpty();
    }

    /** Refuses a wrong owner key. Call it before the machine leaves. */
    public void check() throws IOException {
        if (ownerKey.isPresent()) {
            List<BondRecord> bonds = new ArrayList<>();
            for (String zone : BondRecord.zones()) {
                BondRecord.of(zone).ifPresent(bonds::add);
            }
            BondRecord.requirePayer(bonds, ownerKey.get());
        }
    }

    /**
     * Withdraws each bond, or gives notice if its zone has not released it.
     *
     * @param rpc replaces the address with which the machine joined
     * @param force whether a failure is only a warning
     */
    public void run(Optional<String> rpc, boolean force) throws IOException, InterruptedException {
        try (MachineLock _ = MachineLock.take()) {
            for (String zone : BondRecord.zones()) {
                BondRecord record = BondRecord.of(zone).orElseThrow();
                try {
                    release(record, rpc.or(() -> Optional.of(record.rpc()).filter(url -> !url.isEmpty())));
                } catch (StateMeshException e) {
                    steps.warn(
                            "bond",
                            "it is still held for " + zone + "; run this command again, or on any computer: "
                                    + NodeBond.recoveryCommand(zone, record.nodeKey()));
                    if (!force) {
                        throw e;
                    }
                    steps.warn("bond", e.sentence());
                }
            }
        }
    }

    private void release(BondRecord record, Optional<String> rpc) throws IOException, InterruptedException {
        Optional<SigningKey> key =
                ownerKey.filter(record::isPaidBy).or(() -> TowerKeys.of(Address.ofHex(record.payer())));
        if (chain.use(record.network(), rpc, node -> release(record, key, node))) {
            record.delete();
        }
    }

    /** Returns whether the payer has the bond back, which it may have withdrawn on another computer. */
    boolean release(BondRecord record, Optional<SigningKey> key, ChainClient node) throws InterruptedException {

        Address nodeKey = Address.ofHex(record.nodeKey());

        if (key.isPresent()) {
            return new NodeBond(node, record.zone(), key.get(), steps).release(nodeKey, REVOCATION_TIMEOUT);
        }
        if (ChainState.at(node).bonds().bondOf(record.zone(), nodeKey).isEmpty()) {
            return true;
        }
        steps.warn(
                "bond", "it is still held for " + record.zone() + "; to return it, use the key of " + record.payer());
        steps.note("here", "sudo " + NodeBond.leaveCommand(true));
        steps.note("elsewhere", NodeBond.recoveryCommand(record.zone(), record.nodeKey()));
        return false;
    }
}
