// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.socket.DatagramPacket;
import java.net.Inet4Address;
import java.net.InetSocketAddress;

/**
 * Builds the datagram that tells a replica's node which client a router socket represents, so that the replica sees the
 * client's address ({@code clients.h}).
 */
final class Introduction {
    /** A node remembers the mapping three times as long. */
    static final int REPEAT_SECONDS = 5;

    /** The discard port (RFC 863), where the datagram is harmless if the node does not intercept it. */
    private static final int DISCARD_PORT = 9;

    private static final int MARK = 0x534d4331;
    private static final int BYTES = 12;

    private Introduction() {}

    /** Pods have no IPv6 and accept nothing from a loopback address. */
    static boolean canBeMadeOf(InetSocketAddress client) {
        return client.getAddress() instanceof Inet4Address address && !address.isLoopbackAddress();
    }

    static DatagramPacket of(InetSocketAddress client, InetSocketAddress replica) {
        return new DatagramPacket(
                Unpooled.buffer(BYTES)
                        .writeInt(MARK)
                        .writeBytes(client.getAddress().getAddress())
                        .writeShort(client.getPort())
                        .writeShort(replica.getPort()),
                new InetSocketAddress(replica.getAddress(), DISCARD_PORT));
    }

    /** Whether a client's datagram would pass as an introduction and let it spoof its address. */
    static boolean isImitatedBy(ByteBuf data, InetSocketAddress replica) {
        return replica.getPort() == DISCARD_PORT
                && data.readableBytes() >= BYTES
                && data.getInt(data.readerIndex()) == MARK;
    }
}
