// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.util.Arrays;
import java.util.List;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.vdf.Discriminant;

/** Calls that change {@link SystemContracts#TIME_TOWERS}: those of operators, then those of the chain itself. */
public final class TowerCalls {
    /** Version 2 keeps the functions of version 1, except for {@code initialize}. */
    static final Abi ABI = new Abi(ContractsV2.TIME_TOWERS);

    private TowerCalls() {}

    /** Begins the operator's tower; the node's key agrees by its signature. From version 2 on, the call's value is the bond. */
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

    /** Ends the sender's tower; its height is lost. */
    public static Bytes deregister() {
        return ABI.call("deregister");
    }

    /** Ends a tower that the sender owns. */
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

    /** Once, at genesis. The discriminant's bits are a multiple of 16. */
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

    /** In the first block of each slot; the call's value is what all towers together can earn in it. */
    public static Bytes beginSlot() {
        return ABI.call("beginSlot");
    }

    /** In the last block of this epoch. */
    public static Bytes sealEpoch(long epoch) {
        return ABI.call("sealEpoch", epoch);
    }

    /** Names who may {@link #judge}; the call's value goes to that account. */
    public static Bytes appoint(Address clerk) {
        return ABI.call("appoint", clerk);
    }

    /** Goes on with the judgement as far as the gas reaches; the salt makes each such transaction another one. */
    public static Bytes judge(Word salt) {
        return ABI.call("judge", salt);
    }
}
