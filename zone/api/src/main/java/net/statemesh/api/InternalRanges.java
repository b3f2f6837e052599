// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.Ipv4Range;

/** The addresses outside a zone that are not the Internet, and that pods therefore must not reach. */
public final class InternalRanges {
    /**
     * The ranges of RFC 6890 that sites use internally, which include the clouds' metadata services; multicast; and the
     * public address of Azure's host agent.
     */
    public static final List<Ipv4Range> IPV4 = Stream.of(
                    "0.0.0.0/8",
                    "10.0.0.0/8",
                    "100.64.0.0/10",
                    "127.0.0.0/8",
                    "168.63.129.16",
                    "169.254.0.0/16",
                    "172.16.0.0/12",
                    "192.0.0.0/24",
                    "192.168.0.0/16",
                    "198.18.0.0/15",
                    "224.0.0.0/3")
            .map(Ipv4Range::of)
            .toList();

    private InternalRanges() {}
}
