// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import org.jspecify.annotations.NullMarked;

/**
 * How a sandbox hangs on the node's network.
 *
 * @param name of the node's end of its link
 * @param mac of the pod's end
 * @param address IPv4 of the pod
 * @param namespace file of the pod's network namespace
 */
@NullMarked
public record SandboxLink(String name, String mac, String address, String namespace) {}
