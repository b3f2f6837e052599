// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Stores an evaluation's encoded powers in blocks, so that growing copies nothing. It validates no form, and
 * {@link ProofPlan} bounds its size. Not thread-safe.
 */
final class PowerStore {
    private static final int FORMS_PER_BLOCK = 1024;

    private final FormCodec codec;
    private final List<byte[]> blocks = new ArrayList<>();
    private int size;

    PowerStore(FormCodec codec) {
        this.codec = codec;
    }

    int size() {
        return size;
    }

    void add(MutableForm f) {
        codec.write(f, nextBlock(), offset(size));
        size++;
    }

    /** Sets only a and b, because c is rarely needed. */
    void get(int index, MutableForm f) {
        codec.readCoefficients(blocks.get(index / FORMS_PER_BLOCK), offset(index), f);
    }

    /** Returns the encoded powers. It copies only the last block, because full ones never change. */
    List<byte[]> encoded() {
        List<byte[]> all = new ArrayList<>(blocks);
        if (offset(size) > 0) {
            all.add(Arrays.copyOf(all.removeLast(), offset(size)));
        }
        return all;
    }

    void addFrom(ByteBuffer in) {
        in.get(nextBlock(), offset(size), codec.length());
        size++;
    }

    private byte[] nextBlock() {
        if (size % FORMS_PER_BLOCK == 0) {
            blocks.add(new byte[FORMS_PER_BLOCK * codec.length()]);
        }
        return blocks.getLast();
    }

    private int offset(int index) {
        return index % FORMS_PER_BLOCK * codec.length();
    }
}
