// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

/**
 * A pod's veth pair.
 *
 * @param index the interface index of the node's end
 * @param address the pod's IPv4 address
 * @param mac the MAC address of the pod's end, such as {@code 0a:58:0a:40:01:02}
 * @param isHeld whether the veth limits ingress bandwidth, so that no packet may bypass it
 */
public record PodLink(int index, String address, String mac, boolean isHeld) {
    public PodLink(int index, String address, String mac) {
        this(index, address, mac, false);
    }
}
