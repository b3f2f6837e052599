// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.genesis;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.statemesh.contracts.StakingCalls;
import net.statemesh.contracts.StakingCalls.Founder;
import net.statemesh.contracts.TowerRules;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.validator.core.ChainRules;
import net.statemesh.validator.core.Protocol;

/** The default rules of a network whose money has value: epochs of four hours, a withdrawal delay of a week, and no faucet. */
public final class ProductionNetwork {
    private static final Word MESH = DevNetwork.coins(1);
    private static final ChainRules RULES = new ChainRules(
            Duration.ofHours(4).toMillis(),
            20_000_000_000L,
            100_000_000,
            4_000,
            15_000_000,
            Word.of(1_000_000_000),
            MESH);

    /** Slots of ten minutes. A proof takes half a slot at 20,000 squarings per second. */
    private static final NetworkDescription.Towers TOWERS = new NetworkDescription.Towers(
            2048,
            DevNetwork.coins(600),
            new TowerRules(600, 1, 12, 5_000, 5_000, 6, 100, 1_008, 6_000_000, MESH, MESH));

    private ProductionNetwork() {}

    /** A network that begins at the latest protocol version. */
    public static NetworkDescription of(
            String name,
            long chainId,
            long startSeconds,
            Address governor,
            List<Founder> founders,
            Map<Address, Word> balances) {
        StakingCalls.Settings staking = new StakingCalls.Settings(
                governor,
                DevNetwork.coins(100),
                100,
                15,
                2_000,
                1_000,
                Duration.ofDays(7).toSeconds());
        return new NetworkDescription(name, chainId, startSeconds, RULES, staking, founders, balances, null, TOWERS)
                .startingAt(Protocol.LATEST);
    }
}
