// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.store;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.ObjectId;

/** Sealed blocks that are uploaded together as one immutable object. */
public final class Pack {
    /** An object is closed once it has reached this size. */
    public static final int TARGET_BYTES = 4 << 20;

    private final List<Block> blocks = new ArrayList<>();
    private int sizeBytes;

    /** Adds a staged block. */
    public void add(Block block) {
        blocks.add(block);
        sizeBytes += block.storedBytes();
    }

    public boolean isFull() {
        return sizeBytes >= TARGET_BYTES;
    }

    /**
     * Returns the blocks in the order in which they were added, as ranges of the new object. With {@code verify}, it
     * reads the object back.
     */
    public List<Block> upload(ObjectStore store, ObjectId object, boolean verify) throws IOException {
        if (blocks.isEmpty()) {
            return List.of();
        }
        ByteBuffer content = ByteBuffer.allocate(sizeBytes);
        List<Block> placed = new ArrayList<>();
        for (Block block : blocks) {
            placed.add(block.in(object, content.position()));
            content.put(requireNonNull(block.staged()).array());
        }
        store.put(object.objectName(), content.array());
        if (verify
                && !Arrays.equals(store.get(object.objectName(), sizeBytes + 1).orElse(null), content.array())) {
            throw new IOException("the new object " + object.objectName() + " did not read back as it was written");
        }
        return Collections.unmodifiableList(placed);
    }
}
