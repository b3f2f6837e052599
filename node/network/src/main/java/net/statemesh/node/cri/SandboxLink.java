// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import org.jspecify.annotations.NullMarked;

/**
 * The veth pair that connects a sandbox to the node.
 *
 * @param name the name of the node's end
 * @param mac the MAC address of the pod's end
 * @param address the pod's IPv4 address
 * @param namespace the path of the pod's network namespace
 */
@NullMarked
public record SandboxLink(String name, String mac, String address, String namespace) {}
