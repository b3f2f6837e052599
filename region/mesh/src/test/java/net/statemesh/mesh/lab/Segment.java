// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.lab;

import java.io.IOException;

/** An Ethernet segment with a router at address 1: the lab's internet, or the network behind a NAT. */
public final class Segment {
    private final Machine router;
    private final String prefix;
    private final int mtu;
    private int ports;

    Segment(Machine router, String prefix, int mtu) throws IOException, InterruptedException {
        this.router = router;
        this.prefix = prefix;
        this.mtu = mtu;
        router.sh("ip link add lan address 02:00:00:00:00:01 mtu %s up type bridge; ip address add %s/24 dev lan"
                .formatted(mtu, address(1)));
    }

    public Machine router() {
        return router;
    }

    public String address(int host) {
        return prefix + host;
    }

    int mtu() {
        return mtu;
    }

    /** Connects a machine's interface {@code wan}. */
    void attach(Machine machine, int host) throws IOException, InterruptedException {
        String port = "port" + ports++;
        router.cable(port, machine, "wan", mtu);
        router.sh("ip link set " + port + " master lan");
        machine.sh(
                "ip link set wan address 02:00:00:00:00:%02x; ip address add %s/24 dev wan; ip route add default via %s"
                        .formatted(host, address(host), address(1)));
    }

    /** Gives the NAT another public address without telling the machines behind it. */
    public void renumber(String publicAddress) throws IOException, InterruptedException {
        router.sh("ip -4 address flush dev wan; ip address add " + publicAddress + "/24 dev wan; conntrack -F");
    }
}
