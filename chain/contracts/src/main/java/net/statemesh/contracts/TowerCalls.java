// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.util.Arrays;
import java.util.List;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.vdf.Discriminant;

/**
 * Encodes the operator calls and system calls that change {@link SystemContracts#TIME_TOWERS}. The contract checks
 * senders, arguments and proofs.
 */
public final class TowerCalls {
    /** Version 2 keeps the functions of version 1, except for {@code initialize}. */
    static final Abi ABI = new Abi(ContractsV2.TIME_TOWERS);

    private TowerCalls() {}

    /** Registers a tower, with the node key's signature as consent. From version 2 on, the call's value is the bond. */
    public static Bytes register(long chainId, Address operator, String zone, String node, SigningKey nodeKey) {
        Word binding = Abi.digest(
                "(uint256,address,address,bytes32,bytes32)",
                chainId,
                ContractsV2.TIME_TOWERS.address(),
                operator,
                Abi.hash(zone),
                Abi.hash(node));
        return ABI.call("register", zone, node, nodeKey.address(), Signatures.ofDigest(nodeKey, binding));
    }

    public static Bytes submit(TowerTask task, byte[] proof) {
        return ABI.call(
                "submit",
                task.height(),
                task.tip(),
                task.candidate(),
                Word.of(task.statement().input().b()),
                proof);
    }

    /** Deregisters the sender's tower, which loses its height. */
    public static Bytes deregister() {
        return ABI.call("deregister");
    }

    /** Deregisters a tower that the sender owns. */
    public static Bytes retire(Address operator) {
        return ABI.call("retire", operator);
    }

    /** Offers the rewards and the bond of a tower that the sender owns. */
    public static Bytes offerTower(Address operator, Address to) {
        return ABI.call("offerTower", operator, to);
    }

    public static Bytes acceptTower(Address operator) {
        return ABI.call("acceptTower", operator);
    }

    /** Initializes the contract at genesis. The discriminant's bit length must be a multiple of 16. */
    public static Bytes initialize(TowerRules rules, Discriminant discriminant) {
        byte[] signed = discriminant.absolute().toByteArray();
        List<?> first = List.of(
                rules.slotSeconds(),
                rules.graceSlots(),
                rules.minEpochSlots(),
                rules.livenessBasisPoints(),
                rules.proofsBasisPoints(),
                rules.sentenceEpochs(),
                rules.maxNodes(),
                rules.restSlots(),
                rules.squarings(),
                rules.minBalanceWei(),
                rules.maxRewardWei());
        return new Abi(SystemContracts.TIME_TOWERS)
                .call("initialize", first, Arrays.copyOfRange(signed, 1, signed.length));
    }

    /** Starts a slot in its first block. The call's value is the slot's total reward. */
    public static Bytes beginSlot() {
        return ABI.call("beginSlot");
    }

    /** Starts a judgement in an epoch's last block, unless one is running or too few slots have passed. */
    public static Bytes sealEpoch(long epoch) {
        return ABI.call("sealEpoch", epoch);
    }

    /** Appoints the sender of {@link #judge}, which receives the call's value. */
    public static Bytes appoint(Address clerk) {
        return ABI.call("appoint", clerk);
    }

    /** Continues the judgement until gas runs low. The salt makes each transaction unique. */
    public static Bytes judge(Word salt) {
        return ABI.call("judge", salt);
    }
}
