// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.List;
import java.util.stream.Collectors;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.SystemContract;
import net.statemesh.evm.type.Fork;
import net.statemesh.ledger.block.Upgrade;

/**
 * The versions of the rules that all nodes must apply alike. Each epoch has one version. A released version never changes, because a new node
 * replays every epoch under the rules that it had.
 */
public final class Protocol {
    /** Cancun execution, and the system contracts that a genesis installs. */
    public static final int V1 = 1;

    /** Osaka execution, new system contracts, no rewards for downtime, event quotas and block certificates. */
    public static final int V2 = 2;

    /** The newest version that this release implements. */
    public static final int LATEST = V2;

    private Protocol() {}

    static Fork fork(int version) {
        return version == V1 ? Fork.CANCUN : Fork.OSAKA;
    }

    /** The execution rules and the code that the first block of this version installs. */
    static Upgrade upgradeTo(int version, Network network) {
        requireUpgrade(version);
        return new Upgrade(
                fork(version),
                ContractsV2.contracts(network.towers() != null).stream()
                        .collect(Collectors.toMap(SystemContract::address, SystemContract::runtimeCode)));
    }

    /** The calls that migrate the storage of the system contracts in that block. */
    static Content migrationTo(int version, Network network) {
        requireUpgrade(version);
        return new Content(network.migration(), List.of());
    }

    private static void requireUpgrade(int version) {
        if (version != V2) {
            throw new IllegalArgumentException("this release has no upgrade to protocol version " + version);
        }
    }
}
