// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import net.statemesh.machine.Ipv4Range;

/** Encodes map keys and values. */
final class Layout {
    private Layout() {}

    /** Allocates a buffer in native byte order. */
    static ByteBuffer struct(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
    }

    static ByteBuffer number(int number) {
        return struct(4).putInt(number).flip();
    }

    static ByteBuffer address(String address) {
        return network(Ipv4Range.of(address).first());
    }

    /** Encodes an address in network byte order. */
    static ByteBuffer network(int address) {
        return ByteBuffer.allocate(4).putInt(address).flip();
    }

    /** Encodes the first address and the mask. */
    static ByteBuffer range(Ipv4Range range) {
        return ByteBuffer.allocate(8).putInt(range.first()).putInt(range.mask()).flip();
    }

    /** Encodes a port in network byte order. */
    static ByteBuffer port(int port) {
        return ByteBuffer.allocate(2).putShort((short) port).flip();
    }
}
