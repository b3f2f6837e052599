// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.genesis;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.contracts.FaucetCalls;
import net.statemesh.contracts.Multicall;
import net.statemesh.contracts.StakingCalls;
import net.statemesh.contracts.StakingCalls.Founder;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.contracts.TowerCalls;
import net.statemesh.contracts.TowerRules;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Genesis;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.validator.core.ChainRules;
import net.statemesh.validator.core.Network;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.core.Recovery;
import net.statemesh.vdf.Discriminant;
import net.statemesh.vdf.HashedForm;
import org.jspecify.annotations.Nullable;

/**
 * The content of a network file, from which {@link #network} derives the genesis. The constructor checks no ranges; see
 * {@link NetworkFile#checked}.
 *
 * @param balances in wei
 * @param faucet null for a network whose coins have value
 * @param towers null for a network without Time Towers
 * @param protocolVersion the version of the first epoch; the genesis block itself always has the contracts of
 *     version 1
 * @param recoveries the only part that may be added to later, because the genesis does not depend on it
 * @param code the runtime code of further contracts in the genesis
 */
public record NetworkDescription(
        String name,
        long chainId,
        long startSeconds,
        ChainRules rules,
        StakingCalls.Settings staking,
        List<Founder> founders,
        Map<Address, Word> balances,
        @Nullable Faucet faucet,
        @Nullable Towers towers,
        int protocolVersion,
        List<Recovery> recoveries,
        Map<Address, Bytes> code) {
    /**
     * The deterministic deployment proxy, which gives contracts the same address on every chain. Tools expect it here.
     */
    static final Address DEPLOYER = Address.ofHex("4e59b44847b379578588920ca78fbf26c0b4956c");

    private static final Bytes DEPLOYER_CODE =
            Bytes.ofHex("7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0"
                    + "3601600081602082378035828234f58015156039578182fd5b8082525050506014600cf3");

    public NetworkDescription {
        founders = List.copyOf(founders);
        balances = Map.copyOf(balances);
        recoveries = List.copyOf(recoveries);
        code = Map.copyOf(code);
    }

    /** A network that begins at protocol version 1. */
    public NetworkDescription(
            String name,
            long chainId,
            long startSeconds,
            ChainRules rules,
            StakingCalls.Settings staking,
            List<Founder> founders,
            Map<Address, Word> balances,
            @Nullable Faucet faucet,
            @Nullable Towers towers) {
        this(
                name,
                chainId,
                startSeconds,
                rules,
                staking,
                founders,
                balances,
                faucet,
                towers,
                Protocol.V1,
                List.of(),
                Map.of());
    }

    /** A network without Time Towers. */
    public NetworkDescription(
            String name,
            long chainId,
            long startSeconds,
            ChainRules rules,
            StakingCalls.Settings staking,
            List<Founder> founders,
            Map<Address, Word> balances,
            @Nullable Faucet faucet) {
        this(name, chainId, startSeconds, rules, staking, founders, balances, faucet, null);
    }

    /**
     * The Time Tower settings.
     *
     * @param discriminantBits the size of the discriminant, which is hashed from the name and the rules so that the
     *     founders cannot supply their own
     * @param rewardPerSlot the wei minted for all towers together
     */
    public record Towers(int discriminantBits, Word rewardPerSlot, TowerRules rules) {
        public Towers {
            if (discriminantBits < HashedForm.MIN_BITS
                    || discriminantBits > Discriminant.MAX_BITS
                    || discriminantBits % Short.SIZE != 0) {
                throw new IllegalArgumentException("discriminantBits is " + discriminantBits
                        + "; it must be a multiple of 16 from " + HashedForm.MIN_BITS + " to " + Discriminant.MAX_BITS);
            }
        }
    }

    public NetworkDescription with(ChainRules otherRules, @Nullable Towers otherTowers) {
        return new NetworkDescription(
                name,
                chainId,
                startSeconds,
                otherRules,
                staking,
                founders,
                balances,
                faucet,
                otherTowers,
                protocolVersion,
                recoveries,
                code);
    }

    /** Another network, which begins at this protocol version. */
    public NetworkDescription startingAt(int version) {
        return new NetworkDescription(
                name,
                chainId,
                startSeconds,
                rules,
                staking,
                founders,
                balances,
                faucet,
                towers,
                version,
                recoveries,
                code);
    }

    /** Another network, whose only further contract is {@link Multicall}. */
    public NetworkDescription withMulticall() {
        return new NetworkDescription(
                name,
                chainId,
                startSeconds,
                rules,
                staking,
                founders,
                balances,
                faucet,
                towers,
                protocolVersion,
                recoveries,
                Map.of(Multicall.ADDRESS, Multicall.runtimeCode()));
    }

    /** The same network with one more recovery. */
    public NetworkDescription with(Recovery recovery) {
        return new NetworkDescription(
                name,
                chainId,
                startSeconds,
                rules,
                staking,
                founders,
                balances,
                faucet,
                towers,
                protocolVersion,
                Stream.concat(recoveries.stream(), Stream.of(recovery)).toList(),
                code);
    }

    /**
     * A faucet that pays any account on request.
     *
     * @param balance its initial funds, in wei
     * @param amount one payment, in wei
     */
    public record Faucet(Word balance, Word amount, long intervalSeconds) {}

    public Network network() {
        Map<Address, Genesis.Allocation> accounts = new HashMap<>();
        balances.forEach((address, wei) -> accounts.put(address, Genesis.Allocation.balance(wei)));
        code.forEach((address, runtime) ->
                accounts.put(address, Genesis.Allocation.contract(balances.getOrDefault(address, Word.ZERO), runtime)));
        accounts.put(DEPLOYER, Genesis.Allocation.contract(Word.ZERO, DEPLOYER_CODE));
        accounts.put(
                SystemContracts.STAKING.address(),
                Genesis.Allocation.contract(Word.ZERO, SystemContracts.STAKING.runtimeCode()));
        List<SystemCall> calls = new ArrayList<>();
        Word stakes = founders.stream().map(Founder::stakeWei).reduce(Word.ZERO, Word::plus);
        calls.add(
                new SystemCall(SystemContracts.STAKING.address(), stakes, StakingCalls.initialize(staking, founders)));
        if (faucet != null) {
            Address address = SystemContracts.FAUCET.address();
            accounts.put(address, Genesis.Allocation.contract(faucet.balance(), SystemContracts.FAUCET.runtimeCode()));
            calls.add(new SystemCall(
                    address, Word.ZERO, FaucetCalls.initialize(faucet.amount(), faucet.intervalSeconds())));
        }
        Network.Towers begun = null;
        if (towers != null) {
            Address address = SystemContracts.TIME_TOWERS.address();
            Discriminant discriminant = Discriminant.fromSeed(rulesHash().toArray(), towers.discriminantBits());
            accounts.put(address, Genesis.Allocation.contract(Word.ZERO, SystemContracts.TIME_TOWERS.runtimeCode()));
            calls.add(new SystemCall(address, Word.ZERO, TowerCalls.initialize(towers.rules(), discriminant)));
            begun = new Network.Towers(towers.rules().slotSeconds(), towers.rewardPerSlot(), discriminant);
        }
        Genesis genesis = new Genesis(
                chainId, startSeconds, rules.blockGasLimit(), rules.minBaseFee(), rulesHash(), 0, accounts, calls);
        // A faucet marks a development network, whose genesis accounts need no admission for their towers.
        List<SystemCall> migration = Network.migration(
                towers != null,
                founders.isEmpty() ? Address.ZERO : founders.getFirst().owner(),
                faucet == null ? List.of() : balances.keySet());
        return new Network(name, genesis, rules, begun, protocolVersion, migration, recoveries);
    }

    /**
     * Hashes the settings that the genesis block would not otherwise reflect. Nodes with different rules then reject
     * each other immediately, instead of diverging an epoch later.
     */
    private Bytes rulesHash() {
        RlpWriter out = new RlpWriter();
        out.text(name.getBytes(StandardCharsets.UTF_8));
        out.number(rules.epochMillis()).number(rules.epochGas());
        out.number(rules.blockGasLimit()).number(rules.emptyBlockMillis());
        out.number(rules.targetGasPerSecond()).number(rules.minBaseFee()).number(rules.rewardPerSecond());
        if (towers != null) {
            out.number(towers.rewardPerSlot());
        }
        if (protocolVersion != Protocol.V1) {
            out.list(new RlpWriter().number(protocolVersion));
        }
        return Bytes.wrap(Keccak256.hash(out.toList()).toBytes());
    }
}
