// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.policy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import net.statemesh.machine.Sha256;

/**
 * Derives IDs by hashing content. A restarted agent therefore computes the IDs that are already in the kernel's maps,
 * and no ID changes its meaning.
 */
public final class ContentId {
    private ContentId() {}

    /** Hashes {@code content.toString()}, which must be stable across processes. The result is never 0. */
    public static long of(Object content) {
        byte[] digest = Sha256.of(content.toString().getBytes(StandardCharsets.UTF_8));
        long id = ByteBuffer.wrap(digest).getLong();
        return id == 0 ? 1 : id;
    }
}
