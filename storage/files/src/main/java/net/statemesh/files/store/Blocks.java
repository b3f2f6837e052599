// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.store;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import net.statemesh.files.model.Block;
import net.statemesh.files.model.ObjectId;
import net.statemesh.s3.S3Failure;

/** Reads and authenticates the blocks of a file system. */
public record Blocks(ObjectStore store, Sealer sealer) {
    private static final int RANGE_NOT_SATISFIABLE = 416;

    public byte[] read(Block block) throws IOException {
        return open(block, fetch(block));
    }

    /** Returns the sealed bytes, without authenticating them. */
    public byte[] fetch(Block block) throws IOException {
        ObjectId object = block.object();
        if (object == null) {
            return requireNonNull(block.staged()).array();
        }
        try {
            return store.get(object.objectName(), block.offset(), block.storedBytes(), null)
                    .orElseThrow(() -> new DamagedBlockException("the object " + object.objectName() + " is missing"));
        } catch (S3Failure e) {
            throw e.status() == RANGE_NOT_SATISFIABLE
                    ? new DamagedBlockException("the object " + object.objectName() + " is too short")
                    : e;
        }
    }

    public byte[] open(Block block, byte[] sealed) throws DamagedBlockException {
        return open(block, sealed, false);
    }

    /** Overwrites {@code sealed}, which saves two copies. The result starts with the content, and can be longer. */
    public byte[] openInPlace(Block block, byte[] sealed) throws DamagedBlockException {
        return open(block, sealed, true);
    }

    private byte[] open(Block block, byte[] sealed, boolean inPlace) throws DamagedBlockException {
        ObjectId object = block.object();
        return sealer.open(block.id(), sealed, inPlace)
                .orElseThrow(() -> new DamagedBlockException(
                        object == null
                                ? "staged data is damaged"
                                : "the object " + object.objectName() + " is damaged"));
    }
}
