// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;

/** The last step of leaving: it returns the bonds of a machine that is in no zone. */
public record BondReturn(PublicChain chain, Steps steps) {
    private static final Duration REVOCATION_TIMEOUT = Duration.ofMinutes(1);

    public static boolean isDue() throws IOException {
        return !BondRecord.zones().isEmpty();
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
        SigningKey payer = TowerKeys.of(Address.ofHex(record.payer()));
        if (chain.use(
                record.network(),
                rpc,
                node -> new NodeBond(node, record.zone(), payer, steps)
                        .release(Address.ofHex(record.nodeKey()), REVOCATION_TIMEOUT))) {
            record.delete();
        }
    }
}
