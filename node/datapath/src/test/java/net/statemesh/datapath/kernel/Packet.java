// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import net.statemesh.machine.Ipv4Range;

/** An IPv4 packet as a link carries it, with right checksums. */
@SuppressWarnings("ArrayRecordComponent") // it is compared nowhere
record Packet(byte[] bytes) {
    static final int TCP = 6;
    static final int UDP = 17;
    static final int SYN = 2;
    static final int ACK = 16;
    private static final int ICMP = 1;
    private static final int ETHERNET = 14;
    private static final int IP = 20;
    private static final int PAYLOAD = 24;
    private static final int SOURCE = ETHERNET + 12;
    private static final int TARGET = ETHERNET + 16;
    private static final int PORTS = ETHERNET + IP;

    /** Somebody at a port. */
    @SuppressWarnings("ArrayRecordComponent")
    record End(String address, int port, byte[] mac) {}

    static Packet of(int protocol, End from, End to, int flags) {
        return of(protocol, from, to, flags, 0, 0);
    }

    /** @param fragment flags and offset as IP has them */
    static Packet of(int protocol, End from, End to, int flags, int id, int fragment) {
        int length = IP + (protocol == TCP ? 20 : 8) + PAYLOAD;
        ByteBuffer packet = header(protocol, from, to, length, id, fragment);
        packet.putShort((short) from.port()).putShort((short) to.port());
        if (protocol == TCP) {
            packet.putLong(1)
                    .put((byte) 0x50)
                    .put((byte) flags)
                    .putShort((short) 512)
                    .putInt(0);
        } else {
            packet.putShort((short) (8 + PAYLOAD)).putShort((short) 0);
        }
        return finish(packet, protocol, length);
    }

    /** Says that nobody is at the port that a packet was for. */
    static Packet unreachable(Packet about, End from, End to) {
        int length = IP + 8 + IP + 8;
        ByteBuffer packet = header(ICMP, from, to, length, 0, 0);
        packet.put((byte) 3).put((byte) 3).putShort((short) 0).putInt(0).put(about.bytes, ETHERNET, IP + 8);
        return finish(packet, ICMP, length);
    }

    private static ByteBuffer header(int protocol, End from, End to, int length, int id, int fragment) {
        ByteBuffer packet = ByteBuffer.allocate(ETHERNET + length);
        packet.put(to.mac()).put(from.mac()).putShort((short) 0x0800);
        return packet.put((byte) 0x45)
                .put((byte) 0)
                .putShort((short) length)
                .putShort((short) id)
                .putShort((short) fragment)
                .put((byte) 64)
                .put((byte) protocol)
                .putShort((short) 0)
                .putInt(Ipv4Range.of(from.address()).first())
                .putInt(Ipv4Range.of(to.address()).first());
    }

    private static Packet finish(ByteBuffer packet, int protocol, int length) {
        packet.putShort(ETHERNET + 10, (short) ~sum(packet, ETHERNET, IP, 0));
        int at = PORTS + checksum(protocol);
        packet.putShort(at, (short) ~sum(packet, PORTS, length - IP, pseudo(packet, protocol, length - IP)));
        byte[] bytes = new byte[packet.capacity()];
        packet.get(0, bytes);
        return new Packet(bytes);
    }

    /** The same datagram, beginning with these bytes. */
    Packet carrying(byte[] data) {
        ByteBuffer packet = ByteBuffer.wrap(bytes.clone()).put(PORTS + 8, data);
        packet.putShort(ETHERNET + 10, (short) 0).putShort(PORTS + checksum(UDP), (short) 0);
        return finish(packet, UDP, bytes.length - ETHERNET);
    }

    String source() {
        return address(SOURCE) + ":" + port(PORTS);
    }

    String target() {
        return address(TARGET) + ":" + port(PORTS + 2);
    }

    String targetCard() {
        return HexFormat.ofDelimiter(":").formatHex(bytes, 0, 6);
    }

    /** Whom an ICMP message is about. */
    String aboutTarget() {
        return address(PORTS + 8 + 16) + ":" + port(PORTS + 8 + IP + 2);
    }

    /** Who sent what an ICMP message is about. */
    String aboutSource() {
        return address(PORTS + 8 + 12) + ":" + port(PORTS + 8 + IP);
    }

    /** Whether all its checksums are right. */
    boolean isWhole() {
        ByteBuffer packet = ByteBuffer.wrap(bytes);
        int protocol = bytes[ETHERNET + 9];
        int length = packet.getShort(ETHERNET + 2);
        boolean innerIsWhole = protocol != ICMP || sum(packet, PORTS + 8, IP, 0) == 0xffff;
        return innerIsWhole
                && sum(packet, ETHERNET, IP, 0) == 0xffff
                && sum(packet, PORTS, length - IP, pseudo(packet, protocol, length - IP)) == 0xffff;
    }

    private String address(int at) {
        return new Ipv4Range(ByteBuffer.wrap(bytes).getInt(at), 32).toString();
    }

    private int port(int at) {
        return Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort(at));
    }

    private static int checksum(int protocol) {
        return switch (protocol) {
            case TCP -> 16;
            case UDP -> 6;
            default -> 2;
        };
    }

    private static int pseudo(ByteBuffer packet, int protocol, int length) {
        return protocol == ICMP ? 0 : sum(packet, SOURCE, 8, protocol + length);
    }

    private static int sum(ByteBuffer packet, int from, int length, int start) {
        int sum = start;
        for (int i = from; i < from + length; i += 2) {
            sum += Short.toUnsignedInt(packet.getShort(i));
        }
        while (sum > 0xffff) {
            sum = (sum & 0xffff) + (sum >>> 16);
        }
        return sum;
    }
}
