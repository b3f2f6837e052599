// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.trie;

import java.util.Arrays;
import java.util.List;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.type.Word;

/**
 * Computes the root of a trie that maps indexes to items, as for a block's transactions and receipts. It keeps no
 * nodes, so it is much cheaper than a {@link MerkleTrie}.
 */
public final class ListRoot {
    private static final byte[] NOTHING = {};

    /** Keys are RLP-encoded indexes, so index 0 (0x80) sorts after 1 to 127. */
    private static final int ONE_BYTE_KEYS = 0x80;

    private final List<byte[]> items;
    private final byte[][] paths;

    /** The number of items that sort before index 0. */
    private final int beforeFirst;

    private ListRoot(List<byte[]> items) {
        this.items = items;
        beforeFirst = Math.min(items.size(), ONE_BYTE_KEYS) - 1;
        paths = new byte[items.size()][];
        for (int i = 0; i < paths.length; i++) {
            paths[i] = path(index(i));
        }
    }

    /** Returns the root. No item may be empty. */
    public static Word of(List<byte[]> items) {
        if (items.isEmpty()) {
            return MerkleTrie.EMPTY_ROOT;
        }
        return Keccak256.hash(new ListRoot(items).encoded(0, items.size(), 0));
    }

    /** Maps a position in key order to an item index. */
    private int index(int position) {
        return position < beforeFirst ? position + 1 : position == beforeFirst ? 0 : position;
    }

    private static byte[] path(int index) {
        if (index > 0 && index < ONE_BYTE_KEYS) {
            return new byte[] {(byte) (index >>> 4), (byte) (index & 0xf)};
        }
        int bytes = Integer.BYTES - Integer.numberOfLeadingZeros(index) / Byte.SIZE;
        byte[] path = new byte[2 + 2 * bytes];
        path[0] = 8;
        path[1] = (byte) bytes;
        for (int i = path.length - 1, rest = index; i > 1; i--, rest >>>= 4) {
            path[i] = (byte) (rest & 0xf);
        }
        return path;
    }

    /** Encodes the node for a range of sorted keys that share their first {@code depth} nibbles. */
    private byte[] encoded(int from, int to, int depth) {
        byte[] first = paths[from];
        if (to - from == 1) {
            byte[] item = items.get(index(from));
            return new RlpWriter(item.length + 16)
                    .text(Nibbles.encode(Nibbles.from(first, depth), true))
                    .text(item)
                    .toList();
        }
        byte[] last = paths[to - 1];
        int fork = depth;
        while (first[fork] == last[fork]) {
            fork++;
        }
        if (fork > depth) {
            return new RlpWriter()
                    .text(Nibbles.encode(Arrays.copyOfRange(first, depth, fork), false))
                    .encoded(Node.reference(encoded(from, to, fork)))
                    .toList();
        }
        RlpWriter branch = new RlpWriter(Node.BRANCHES * (1 + Word.BYTES) + 1);
        int at = from;
        for (int nibble = 0; nibble < Node.BRANCHES; nibble++) {
            int end = at;
            while (end < to && paths[end][depth] == nibble) {
                end++;
            }
            if (end == at) {
                branch.text(NOTHING);
            } else {
                branch.encoded(Node.reference(encoded(at, end, depth + 1)));
            }
            at = end;
        }
        return branch.text(NOTHING).toList();
    }
}
