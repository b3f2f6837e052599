// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * A write that succeeds only if the object is still at the expected revision.
 *
 * @param expectedRevision the revision that the caller read, or {@link #ABSENT} for a creation
 * @param tree the new state; the store takes ownership and sets its resourceVersion
 * @param remove whether to remove the object, with {@code tree} as its last state
 */
public record Write(ObjectKey key, long expectedRevision, ObjectNode tree, boolean remove) {
    public static final long ABSENT = 0;

    public static Write create(ObjectKey key, ObjectNode tree) {
        return new Write(key, ABSENT, tree, false);
    }

    public static Write update(StoredObject seen, ObjectNode tree) {
        return new Write(seen.key(), seen.revision(), tree, false);
    }

    public static Write remove(StoredObject seen) {
        return new Write(seen.key(), seen.revision(), seen.copy(), true);
    }
}
