// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.store;

import org.jspecify.annotations.Nullable;

/** The outcome of a write. Only {@link Done} changes the store. */
public sealed interface WriteResult {
    /** The write is durable and visible. */
    record Done(StoredObject object) implements WriteResult {}

    /** The object was not at the expected revision. */
    record Stale(@Nullable StoredObject current) implements WriteResult {}

    /** The write would exceed a size limit. */
    record Full(String why) implements WriteResult {}

    /** The disk write failed, or the store is closing. */
    record Refused(String why) implements WriteResult {}
}
