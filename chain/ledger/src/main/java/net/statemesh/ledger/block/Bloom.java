// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.block;

import java.util.HashMap;
import java.util.Map;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.state.Log;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** The 2048-bit Bloom filter over log addresses and topics (Yellow Paper, 4.3.1). */
public final class Bloom {
    public static final int BYTES = 256;

    private static final int BIT_MASK = 8 * BYTES - 1;

    /** Caches the hashes of addresses and topics, which repeat within a block. */
    static final class Hashes {
        private final Map<Address, Word> addresses = new HashMap<>();
        private final Map<Word, Word> topics = new HashMap<>();

        private Word of(Address address) {
            return addresses.computeIfAbsent(address, key -> Keccak256.hash(key.toBytes()));
        }

        private Word of(Word topic) {
            return topics.computeIfAbsent(topic, key -> Keccak256.hash(key.toBytes()));
        }
    }

    private final byte[] bits = new byte[BYTES];

    void add(Log log, Hashes hashes) {
        set(hashes.of(log.address()));
        log.topics().forEach(topic -> set(hashes.of(topic)));
    }

    public void add(Bloom other) {
        for (int i = 0; i < BYTES; i++) {
            bits[i] |= other.bits[i];
        }
    }

    private void set(Word hash) {
        for (int i = 0; i < 3; i++) {
            int bit = bit(hash, i);
            bits[BYTES - 1 - bit / Byte.SIZE] |= (byte) (1 << (bit % Byte.SIZE));
        }
    }

    /** Returns the low 11 bits of one of the hash's first three byte pairs. */
    private static int bit(Word hash, int pair) {
        return (int) (hash.w3() >>> (48 - 16 * pair)) & BIT_MASK;
    }

    public Bytes toBytes() {
        return Bytes.copyOf(bits);
    }

    public static boolean mayContain(Bytes bloom, Address address) {
        return mayContain(bloom, Keccak256.hash(address.toBytes()));
    }

    public static boolean mayContainTopic(Bytes bloom, Word topic) {
        return mayContain(bloom, Keccak256.hash(topic.toBytes()));
    }

    private static boolean mayContain(Bytes bloom, Word hash) {
        for (int i = 0; i < 3; i++) {
            int bit = bit(hash, i);
            if ((bloom.at(BYTES - 1 - bit / Byte.SIZE) & (1 << (bit % Byte.SIZE))) == 0) {
                return false;
            }
        }
        return true;
    }
}
