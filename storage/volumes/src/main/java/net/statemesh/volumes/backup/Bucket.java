// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.util.NavigableSet;
import java.util.Optional;
import net.statemesh.api.volume.BackupAccess;

/** A folder of objects. The message of each IOException is for its owner. */
public interface Bucket extends AutoCloseable {
    /** How one is reached. */
    @FunctionalInterface
    interface Opener {
        Bucket open(String url, BackupAccess access) throws IOException;
    }

    Optional<byte[]> get(String name, int maxBytes) throws IOException;

    void put(String name, byte[] content) throws IOException;

    void delete(String name) throws IOException;

    /** All names that begin so, without that beginning; never only some. */
    NavigableSet<String> list(String prefix) throws IOException;

    @Override
    void close();
}
