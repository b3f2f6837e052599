// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import java.nio.ByteBuffer;
import java.util.stream.Stream;
import net.statemesh.contracts.Abi;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/** An EIP-712 domain of version 1. */
public record TypedData(String name, long chainId, Address contract) {
    static final String DOMAIN = "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)";

    /**
     * The digest to sign for a struct such as {@code Mail(address to,uint256 amount)}, with each field encoded as one
     * word.
     */
    public Word digest(String type, Word... fields) {
        Word domain = hashStruct(DOMAIN, Abi.hash(name), Abi.hash("1"), Word.of(chainId), contract.toWord());
        return Keccak256.hash(ByteBuffer.allocate(2 + 2 * Word.BYTES)
                .putShort((short) 0x1901)
                .put(domain.toBytes())
                .put(hashStruct(type, fields).toBytes())
                .array());
    }

    public static Word hash(Word... words) {
        byte[] bytes = new byte[words.length * Word.BYTES];
        for (int i = 0; i < words.length; i++) {
            words[i].write(bytes, i * Word.BYTES);
        }
        return Keccak256.hash(bytes);
    }

    private static Word hashStruct(String type, Word... fields) {
        return hash(Stream.concat(Stream.of(Abi.hash(type)), Stream.of(fields)).toArray(Word[]::new));
    }
}
