// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.node.EgressSettings;
import net.statemesh.machine.Ipv4Range;

/** A gateway's heartbeat to a node: a version byte, and the fixed addresses that it holds. The mesh authenticates it. */
record Announcement(Set<Ipv4Range> addresses) {
    static final int PORT = 21_838;
    static final int MAX_BYTES = 1 + Integer.BYTES * EgressSettings.MAX_ADDRESSES;
    private static final byte VERSION = 1;

    static InetSocketAddress at(Ipv4Range machine) {
        return new InetSocketAddress(machine.toString(), PORT);
    }

    static Optional<Announcement> decode(ByteBuffer bytes) {
        if (bytes.remaining() % Integer.BYTES != 1 || bytes.get() != VERSION) {
            return Optional.empty();
        }
        Set<Ipv4Range> addresses = new HashSet<>();
        while (bytes.hasRemaining()) {
            addresses.add(new Ipv4Range(bytes.getInt(), Integer.SIZE));
        }
        return Optional.of(new Announcement(addresses));
    }

    byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES).put(VERSION);
        addresses.stream().limit(EgressSettings.MAX_ADDRESSES).forEach(address -> bytes.putInt(address.first()));
        return Arrays.copyOf(bytes.array(), bytes.position());
    }
}
