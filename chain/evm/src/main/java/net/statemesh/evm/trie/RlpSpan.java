// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.trie;

import java.util.Arrays;

/** Locates items in trusted RLP without validating it. Only byte strings are copied. */
final class RlpSpan {
    private static final int SHORT_TEXT = 0x80;
    private static final int LONG_TEXT = 0xb7;
    private static final int SHORT_LIST = 0xc0;
    private static final int LONG_LIST = 0xf7;

    private RlpSpan() {}

    static int contentStart(byte[] rlp, int at) {
        int head = rlp[at] & 0xff;
        if (head < SHORT_TEXT) {
            return at;
        }
        int lengthBytes =
                head > LONG_LIST ? head - LONG_LIST : head > LONG_TEXT && head < SHORT_LIST ? head - LONG_TEXT : 0;
        return at + 1 + lengthBytes;
    }

    /** Returns the offset after the item at {@code at}. */
    static int end(byte[] rlp, int at) {
        int head = rlp[at] & 0xff;
        int start = contentStart(rlp, at);
        if (head < SHORT_TEXT) {
            return at + 1;
        }
        if (start == at + 1) {
            return start + head - (head < SHORT_LIST ? SHORT_TEXT : SHORT_LIST);
        }
        int length = 0;
        for (int i = at + 1; i < start; i++) {
            length = (length << Byte.SIZE) | (rlp[i] & 0xff);
        }
        return start + length;
    }

    static byte[] text(byte[] rlp, int at) {
        return Arrays.copyOfRange(rlp, contentStart(rlp, at), end(rlp, at));
    }
}
