// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.genesis;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.contracts.StakingCalls;
import net.statemesh.contracts.StakingCalls.Founder;
import net.statemesh.contracts.TowerRules;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.validator.core.ChainRules;
import net.statemesh.validator.core.Protocol;

/** Describes development networks, which have short epochs and worthless coins. */
public final class DevNetwork {
    /** "SM" in ASCII. */
    public static final long CHAIN_ID = 0x534d;

    private static final Word GWEI = Word.of(1_000_000_000);
    private static final ChainRules RULES =
            new ChainRules(60_000, 20_000_000_000L, 100_000_000, 4_000, 100_000_000, GWEI, coins(1));

    /**
     * The rules for Time Towers, the sequences of proofs with which nodes show their uptime. A tower can add one proof
     * in each 5-second slot, and earns at most 0.01 MESH for it. A proof takes only milliseconds to compute, because in
     * a local zone three towers share one machine with all other components.
     */
    private static final NetworkDescription.Towers TOWERS = towers(ElectionRules.STRICT);

    private DevNetwork() {}

    /** Returns the rules for Time Towers with the usual slots. */
    public static NetworkDescription.Towers towers(ElectionRules elections) {
        return towers(elections, 5, 6);
    }

    /** Returns the rules for Time Towers with slots of this length. */
    public static NetworkDescription.Towers towers(ElectionRules elections, int slotSeconds, int minEpochSlots) {
        return new NetworkDescription.Towers(
                512,
                coins(1),
                new TowerRules(
                        slotSeconds,
                        2,
                        minEpochSlots,
                        elections.livenessBasisPoints,
                        elections.proofsBasisPoints,
                        1,
                        100,
                        17_280,
                        5_000,
                        coins(1),
                        Word.of(10_000_000_000_000_000L)));
    }

    /** Completes a network for a zone, which needs Multicall3 and has no history under earlier protocols. */
    public static NetworkDescription forZone(NetworkDescription network, NetworkDescription.Towers towers) {
        return network.with(network.rules(), towers).withMulticall().startingAt(Protocol.LATEST);
    }

    /** Converts MESH to wei. */
    public static Word coins(long count) {
        return Word.of(BigInteger.TEN.pow(18).multiply(BigInteger.valueOf(count)));
    }

    /**
     * Describes a network whose validators own their stakes. Each account gets a million MESH, and the first is the
     * governor.
     */
    public static NetworkDescription of(
            String name, long startSeconds, List<Address> validators, List<Address> accounts) {
        return of(name, startSeconds, validators, accounts, List.of());
    }

    /**
     * Describes a network like {@link #of(String, long, List, List)}, and also funds the operators of Time Towers. Each
     * operator that is not among {@code accounts} gets ten MESH, which covers a tower's bond of one MESH.
     */
    public static NetworkDescription of(
            String name, long startSeconds, List<Address> validators, List<Address> accounts, List<Address> operators) {
        Map<Address, Word> balances = new HashMap<>();
        operators.forEach(each -> balances.put(each, coins(10)));
        accounts.forEach(each -> balances.put(each, coins(1_000_000)));
        return new NetworkDescription(
                name,
                CHAIN_ID,
                startSeconds,
                RULES,
                new StakingCalls.Settings(accounts.getFirst(), coins(1), 100, 15, 2_000, 1_000, 300),
                validators.stream()
                        .map(signer -> new Founder(signer, signer, coins(1_000)))
                        .toList(),
                balances,
                new NetworkDescription.Faucet(coins(1_000_000), coins(10), 3_600),
                TOWERS);
    }
}
