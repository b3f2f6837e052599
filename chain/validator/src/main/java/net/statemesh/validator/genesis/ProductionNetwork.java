// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.genesis;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
    private static final long YEAR_SECONDS = Duration.ofDays(365).toSeconds();

    /** The yearly rewards, in percent of the supply in the genesis. */
    private static final int VALIDATORS_PERCENT = 3;

    private static final int TOWERS_PERCENT = 2;

    /** Slots of ten minutes. A proof takes half a slot at 20,000 squarings per second. */
    private static final TowerRules TOWER_RULES =
            new TowerRules(600, 1, 12, 5_000, 5_000, 6, 100, 1_008, 6_000_000, MESH, MESH);

    private ProductionNetwork() {}

    /** The sum of the stakes and balances, in wei. */
    private static BigInteger supplyWei(List<Founder> founders, Map<Address, Word> balances) {
        return Stream.concat(founders.stream().map(Founder::stakeWei), balances.values().stream())
                .map(Word::toBigInteger)
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    /** The most that a network mints in a year, in percent of its stakes and balances. */
    public static double yearlyIssuancePercent(NetworkDescription network) {
        NetworkDescription.Towers towers = network.towers();
        double perSecond = network.rules().rewardPerSecond().toBigInteger().doubleValue()
                + (towers == null
                        ? 0
                        : towers.rewardPerSlot().toBigInteger().doubleValue()
                                / towers.rules().slotSeconds());
        return 100
                * perSecond
                * YEAR_SECONDS
                / supplyWei(network.founders(), network.balances()).doubleValue();
    }

    private static Word reward(BigInteger supplyWei, int yearlyPercent, long seconds) {
        return Word.of(supplyWei
                .multiply(BigInteger.valueOf(yearlyPercent * seconds))
                .divide(BigInteger.valueOf(100 * YEAR_SECONDS)));
    }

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
        BigInteger supply = supplyWei(founders, balances);
        ChainRules rules = new ChainRules(
                Duration.ofHours(4).toMillis(),
                20_000_000_000L,
                100_000_000,
                4_000,
                15_000_000,
                Word.of(1_000_000_000),
                reward(supply, VALIDATORS_PERCENT, 1));
        NetworkDescription.Towers towers = new NetworkDescription.Towers(
                2048, reward(supply, TOWERS_PERCENT, TOWER_RULES.slotSeconds()), TOWER_RULES);
        return new NetworkDescription(name, chainId, startSeconds, rules, staking, founders, balances, null, towers)
                .startingAt(Protocol.LATEST);
    }
}
