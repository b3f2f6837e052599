// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import org.jspecify.annotations.Nullable;

/**
 * Up to {@link #MAX_BYTES} of file content, compressed and encrypted. It is either a range of an object, or staged in
 * the metadata until the service packs it into one.
 *
 * @param id random; the block's key is derived from it
 * @param storedBytes the encrypted size
 */
public record Block(
        Bytes id,
        int storedBytes,
        @Nullable ObjectId object,
        int offset,
        @Nullable Bytes staged) {
    public static final int MAX_BYTES = 1 << 20;

    public static Block staged(Bytes id, byte[] sealed) {
        return new Block(id, sealed.length, null, 0, new Bytes(sealed));
    }

    public Block in(ObjectId newObject, int newOffset) {
        return new Block(id, storedBytes, newObject, newOffset, null);
    }
}
