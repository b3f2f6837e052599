// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.List;
import java.util.stream.Collectors;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.ContractsV3;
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

    /** Application bonds, and tower rewards only for attested service. */
    public static final int V3 = 3;

    /** The newest version that this release implements. */
    public static final int LATEST = V3;

    private Protocol() {}

    static Fork fork(int version) {
        return version == V1 ? Fork.CANCUN : Fork.OSAKA;
    }

    /** The execution rules and the code that the first block of this version installs. */
    static Upgrade upgradeTo(int version, Network network) {
        boolean hasTowers = network.towers() != null;
        List<SystemContract> contracts = switch (version) {
            case V2 -> ContractsV2.contracts(hasTowers);
            case V3 -> ContractsV3.contracts(hasTowers);
            default -> throw new IllegalArgumentException("this release has no upgrade to protocol version " + version);
        };
        return new Upgrade(
                fork(version),
                contracts.stream().collect(Collectors.toMap(SystemContract::address, SystemContract::runtimeCode)));
    }

    /** The calls that migrate the storage of the system contracts in that block. Only the storage of version 1 needs any. */
    static Content migrationFrom(int version, Network network) {
        return version == V1 ? new Content(network.migration(), List.of()) : Content.NONE;
    }
}
