// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.kube.embedded.request.ResourceCall;
import org.jspecify.annotations.Nullable;

/**
 * Checks the content of a client's write, except a pod binding, after its verb has been authorized. A new state has
 * been mutated but not validated yet. It is called concurrently, also for dry runs and retries, and must not modify the
 * objects.
 */
@FunctionalInterface
public interface Guard {
    /** Throws to reject the write. {@code before} is null on creation, and {@code after} on deletion. */
    void check(ResourceCall call, @Nullable ObjectNode before, @Nullable ObjectNode after);
}
