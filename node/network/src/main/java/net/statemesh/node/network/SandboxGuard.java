// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import net.statemesh.node.cri.SandboxLink;

/**
 * Protects the interface of a sandbox during CNI ADD, before the runtime gets it. Calls may block and run concurrently.
 */
@FunctionalInterface
public interface SandboxGuard {
    /**
     * Applies the pod's network policies, if the node can enforce them, and its bandwidth limits. If it throws, the
     * interface is removed and the sandbox fails.
     *
     * @param podUid empty if the runtime did not send it
     */
    void protect(String sandboxId, String podUid, SandboxLink link);
}
