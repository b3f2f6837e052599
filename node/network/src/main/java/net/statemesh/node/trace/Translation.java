// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import java.nio.ByteBuffer;
import net.statemesh.machine.Ipv4Range;

/** A pod's connection, with the address and port that this machine gave it. Protocols without ports have port 0. */
record Translation(int protocol, int pod, int podPort, int address, int port, int destination, int destinationPort) {
    static final int BYTES = 19;

    static Translation read(ByteBuffer in) {
        return new Translation(
                Byte.toUnsignedInt(in.get()),
                in.getInt(),
                in.getChar(),
                in.getInt(),
                in.getChar(),
                in.getInt(),
                in.getChar());
    }

    void write(ByteBuffer out) {
        out.put((byte) protocol).putInt(pod).putChar((char) podPort);
        out.putInt(address).putChar((char) port).putInt(destination).putChar((char) destinationPort);
    }

    static Ipv4Range host(int address) {
        return new Ipv4Range(address, Integer.SIZE);
    }
}
