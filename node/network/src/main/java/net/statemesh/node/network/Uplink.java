// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;

/** The interface through which this node reaches other nodes. */
public final class Uplink {
    private static final int USUAL_MTU_BYTES = 1500;

    private Uplink() {}

    /**
     * Returns the MTU of the interface with this address, or 1500 if it is unknown. Larger packets from pods would be
     * dropped.
     */
    public static int mtuBytes(String address) {
        try {
            NetworkInterface link = NetworkInterface.getByInetAddress(InetAddress.getByName(address));
            return link == null || link.isLoopback() ? USUAL_MTU_BYTES : link.getMTU();
        } catch (IOException e) {
            return USUAL_MTU_BYTES;
        }
    }
}
