// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

/** How the mesh recognizes the Internet traffic of pods on an egress gateway. */
public final class EgressTraffic {
    /** The mark of the packets that the gateway has admitted. */
    public static final int MARK = 2_200;

    /** The tunnel's interface. Firewall rules for the mesh's interfaces also match this name. */
    public static final String INTERFACE = "smesh-out";

    private EgressTraffic() {}
}
