// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;

/** The network between the nodes, as this one sees it. */
public final class Uplink {
    private static final int USUAL_MTU_BYTES = 1500;

    private Uplink() {}

    /** The longest packet that leaves this node whole; pods must not make longer ones, or somebody on the way drops them. */
    public static int mtuBytes(String address) {
        try {
            NetworkInterface link = NetworkInterface.getByInetAddress(InetAddress.getByName(address));
            return link == null || link.isLoopback() ? USUAL_MTU_BYTES : link.getMTU();
        } catch (IOException e) {
            return USUAL_MTU_BYTES;
        }
    }
}
