// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * The input of one call, as far as our calls need it: arguments of one word each, and either texts and bytes, or one array of structs of words, which comes last.
 * Source: "Contract ABI Specification" of Solidity.
 */
final class CallData {
    private static final int SELECTOR_BYTES = 4;

    private final String signature;
    private final List<Word> words = new ArrayList<>();

    /** Texts and bytes, by the place of the word that points to them. */
    private final Map<Integer, byte[]> tails = new TreeMap<>();

    /** @param signature name and types, as in {@code transfer(address,uint256)} */
    CallData(String signature) {
        this.signature = signature;
    }

    CallData add(Word value) {
        words.add(value);
        return this;
    }

    /** A number that is not negative. */
    CallData add(long value) {
        if (value < 0) {
            throw new IllegalArgumentException(value + " is negative; " + signature + " takes no such number");
        }
        return add(Word.of(value));
    }

    CallData add(boolean value) {
        return add(value ? Word.ONE : Word.ZERO);
    }

    CallData add(Address value) {
        return add(value.toWord());
    }

    CallData add(String text) {
        return add(text.getBytes(StandardCharsets.UTF_8));
    }

    CallData add(byte[] bytes) {
        tails.put(words.size(), bytes);
        return add(Word.ZERO);
    }

    /** Begins the array; the words of its items follow. */
    CallData beginArray(int items) {
        return add((words.size() + 1L) * Word.BYTES).add(items);
    }

    Bytes toBytes() {
        List<Word> all = new ArrayList<>(words);
        tails.forEach((place, tail) -> {
            all.set(place, Word.of((long) all.size() * Word.BYTES));
            all.add(Word.of(tail.length));
            for (int i = 0; i < tail.length; i += Word.BYTES) {
                all.add(Word.read(Arrays.copyOfRange(tail, i, i + Word.BYTES), 0));
            }
        });
        ByteBuffer out = ByteBuffer.allocate(SELECTOR_BYTES + all.size() * Word.BYTES);
        out.put(hash(signature).toBytes(), 0, SELECTOR_BYTES);
        all.forEach(word -> out.put(word.toBytes()));
        return Bytes.wrap(out.array());
    }

    /** Names a function or an event. */
    static Word hash(String signature) {
        return Keccak256.hash(signature.getBytes(StandardCharsets.US_ASCII));
    }
}
