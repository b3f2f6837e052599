// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.etcd;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A Protocol Buffers message with varint and length-delimited fields, which are all that etcd's reads need. */
final class EtcdMessage {
    private static final int DELIMITED = 2;

    private final Map<Integer, Long> numbers = new HashMap<>();
    private final Map<Integer, List<ByteBuffer>> strings = new HashMap<>();

    static EtcdMessage parse(ByteBuffer in) throws IOException {
        EtcdMessage message = new EtcdMessage();
        while (in.hasRemaining()) {
            int tag = (int) varint(in);
            long value = varint(in);
            if ((tag & 7) == 0) {
                message.with(tag >> 3, value);
            } else if ((tag & 7) == DELIMITED && value <= in.remaining()) {
                message.strings
                        .computeIfAbsent(tag >> 3, _ -> new ArrayList<>())
                        .add(in.slice(in.position(), (int) value));
                in.position(in.position() + (int) value);
            } else {
                throw new IOException("etcd's response has the unreadable field " + (tag >> 3));
            }
        }
        return message;
    }

    EtcdMessage with(int field, long number) {
        numbers.put(field, number);
        return this;
    }

    /** Texts are in ISO 8859-1, which preserves every byte of a key. */
    EtcdMessage with(int field, String text) {
        strings.put(field, List.of(StandardCharsets.ISO_8859_1.encode(text)));
        return this;
    }

    long number(int field) {
        return numbers.getOrDefault(field, 0L);
    }

    List<ByteBuffer> all(int field) {
        return strings.getOrDefault(field, List.of());
    }

    String text(int field) {
        return StandardCharsets.ISO_8859_1
                .decode(all(field).getFirst().duplicate())
                .toString();
    }

    byte[] bytes() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        numbers.forEach((field, number) -> {
            write(out, (long) field << 3);
            write(out, number);
        });
        strings.forEach((field, values) -> values.forEach(value -> {
            write(out, ((long) field << 3) | DELIMITED);
            write(out, value.remaining());
            out.write(value.array(), value.arrayOffset(), value.remaining());
        }));
        return out.toByteArray();
    }

    private static long varint(ByteBuffer in) throws IOException {
        long value = 0;
        for (int shift = 0; in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IOException("etcd's response ends within a number");
    }

    private static void write(ByteArrayOutputStream out, long value) {
        long rest = value;
        for (; rest > 0x7f; rest >>= 7) {
            out.write((int) (rest | 0x80));
        }
        out.write((int) rest);
    }
}
