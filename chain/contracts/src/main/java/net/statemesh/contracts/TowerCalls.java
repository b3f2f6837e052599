// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.vdf.Discriminant;

/** Calls that change {@link SystemContracts#TIME_TOWERS}: those of operators, then those of the chain itself. */
public final class TowerCalls {
    private static final int FIRST_RECOVERY_ID = 27;

    private TowerCalls() {}

    /** Begins the operator's tower; the node's key agrees by its signature. */
    public static Bytes register(long chainId, Address operator, String zone, String node, SigningKey nodeKey) {
        List<Word> words = List.of(
                Word.of(chainId),
                SystemContracts.TIME_TOWERS.address().toWord(),
                operator.toWord(),
                CallData.hash(zone),
                CallData.hash(node));
        ByteBuffer binding = ByteBuffer.allocate(words.size() * Word.BYTES);
        words.forEach(word -> binding.put(word.toBytes()));
        SigningKey.Signature signature = nodeKey.sign(Keccak256.hash(binding.array()));
        return new CallData("register(string,string,address,bytes)")
                .add(zone)
                .add(node)
                .add(nodeKey.address())
                .add(ByteBuffer.allocate(2 * Word.BYTES + 1)
                        .put(signature.r().toBytes())
                        .put(signature.s().toBytes())
                        .put((byte) (FIRST_RECOVERY_ID + signature.yParity()))
                        .array())
                .toBytes();
    }

    public static Bytes submit(TowerTask task, byte[] proof) {
        return new CallData("submit(uint32,bytes32,uint16,uint256,bytes)")
                .add(task.height())
                .add(task.tip())
                .add(task.candidate())
                .add(Word.of(task.statement().input().b()))
                .add(proof)
                .toBytes();
    }

    /** Ends the sender's tower; its height is lost. */
    public static Bytes deregister() {
        return new CallData("deregister()").toBytes();
    }

    /** Once, at genesis. The discriminant's bits are a multiple of 16. */
    public static Bytes initialize(TowerRules rules, Discriminant discriminant) {
        byte[] signed = discriminant.absolute().toByteArray();
        return new CallData(
                        "initialize((uint32,uint8,uint8,uint16,uint16,uint8,uint16,uint32,uint64,uint128,uint128),bytes)")
                .add(rules.slotSeconds())
                .add(rules.graceSlots())
                .add(rules.minEpochSlots())
                .add(rules.livenessBasisPoints())
                .add(rules.proofsBasisPoints())
                .add(rules.sentenceEpochs())
                .add(rules.maxNodes())
                .add(rules.restSlots())
                .add(rules.squarings())
                .add(rules.minBalanceWei())
                .add(rules.maxRewardWei())
                .add(Arrays.copyOfRange(signed, 1, signed.length))
                .toBytes();
    }

    /** In the first block of each slot; the call's value is what all towers together can earn in it. */
    public static Bytes beginSlot() {
        return new CallData("beginSlot()").toBytes();
    }

    /** In the last block of this epoch. */
    public static Bytes sealEpoch(long epoch) {
        return new CallData("sealEpoch(uint32)").add(epoch).toBytes();
    }

    /** Names who may {@link #judge}; the call's value goes to that account. */
    public static Bytes appoint(Address clerk) {
        return new CallData("appoint(address)").add(clerk).toBytes();
    }

    /** Goes on with the judgement as far as the gas reaches; the salt makes each such transaction another one. */
    public static Bytes judge(Word salt) {
        return new CallData("judge(bytes32)").add(salt).toBytes();
    }
}
