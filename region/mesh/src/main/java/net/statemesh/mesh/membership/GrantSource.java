// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * The store of a zone's grants, as a control machine sees it. Watches and writes may fail while the store is
 * unavailable. The mesh then retries, and serves the membership that it has on disk.
 */
public interface GrantSource {
    /** Returns the zone's key, even while the store is unavailable. */
    SigningKey signingKey() throws IOException;

    /**
     * Passes the whole membership to the listener once it is known and after every change, until the result is closed.
     * The mesh retries only if this call throws, so the watch must reconnect by itself.
     */
    AutoCloseable watch(Consumer<Membership> listener) throws IOException;

    /** Replaces a member's key if it is still {@code from}. The member has proved that it holds both keys. */
    void rotateKey(String name, WireGuardKey from, WireGuardKey to) throws IOException;
}
