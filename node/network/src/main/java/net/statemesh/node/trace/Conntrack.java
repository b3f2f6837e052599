// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.node.host.NetlinkSocket;

/** The translated connections of pods in the kernel's table. The constants are from linux/netfilter/nfnetlink_conntrack.h. */
final class Conntrack implements AutoCloseable {
    private static final Path EVENTS_SETTING = Path.of("/proc/sys/net/netfilter/nf_conntrack_events");
    private static final int GROUPS_NEW_AND_DESTROY = 0b101;
    private static final int ERROR = 2;
    private static final int DONE = 3;
    private static final int NEW = 0x100;
    private static final int GET = 0x101;
    private static final int DELETE = 0x102;
    private static final int REQUEST_DUMP = 0x301;
    private static final int REQUEST_ACK = 0x5;
    private static final int ENOENT = 2;
    private static final byte AF_INET = 2;
    private static final int NETLINK_HEADER_BYTES = 16;
    private static final int HEADER_BYTES = 20;
    private static final int ATTRIBUTE_HEADER_BYTES = 4;
    private static final int ATTRIBUTE_TYPE_MASK = 0x3fff;
    private static final int TUPLE_ORIGINAL = 1;
    private static final int TUPLE_REPLY = 2;
    private static final int TUPLE_IP = 1;
    private static final int TUPLE_PROTOCOL = 2;
    private static final int IP_SOURCE = 1;
    private static final int IP_DESTINATION = 2;
    private static final int PROTOCOL_NUMBER = 1;
    private static final int SOURCE_PORT = 2;
    private static final int DESTINATION_PORT = 3;
    private static final int ICMP_ID = 4;
    private static final int BPF_LOAD_WORD = 0x20;
    private static final int BPF_AND = 0x54;
    private static final int BPF_IF_EQUAL = 0x15;
    private static final int BPF_RETURN = 0x06;
    private static final int MAX_EVENTS_PER_READ = 200_000;

    private final Parts parts = new Parts();
    private final Ipv4Range pods;
    private final NetlinkSocket events;
    private final NetlinkSocket requests;

    Conntrack(Ipv4Range pods, int queueBytes) throws IOException {
        this.pods = pods;
        try {
            requests = parts.keep(new NetlinkSocket());
            events = parts.keep(new NetlinkSocket());
            // Visitors of the machine must not fill the queue. An event begins with the original source address.
            events.filter(
                    new int[] {BPF_LOAD_WORD, 0, HEADER_BYTES + 3 * ATTRIBUTE_HEADER_BYTES},
                    new int[] {BPF_AND, 0, pods.mask()},
                    new int[] {BPF_IF_EQUAL, 1, pods.first()},
                    new int[] {BPF_RETURN, 0, Integer.MAX_VALUE},
                    new int[] {BPF_RETURN, 0, 0});
            events.subscribe(GROUPS_NEW_AND_DESTROY, queueBytes);
            if (Files.readAllLines(EVENTS_SETTING).contains("0")) {
                Files.writeString(EVENTS_SETTING, "1");
            }
        } catch (IOException e) {
            parts.close();
            throw e;
        }
    }

    /** Passes on the queued events, and returns false if any are missing. */
    boolean readEvents(Consumer<Translation> opened, Consumer<Translation> closed) throws IOException {
        for (int i = 0; i < MAX_EVENTS_PER_READ; i++) {
            Optional<ByteBuffer> datagram = events.receive();
            if (datagram.isEmpty()) {
                return !events.takeOverflow();
            }
            for (ByteBuffer message : messages(datagram.get())) {
                translation(message).ifPresent(type(message) == NEW ? opened : closed);
            }
        }
        return false;
    }

    Set<Translation> list() throws IOException {
        Set<Translation> all = new HashSet<>();
        request(GET, REQUEST_DUMP, new byte[0], message -> translation(message).ifPresent(all::add));
        return all;
    }

    void delete(Predicate<Translation> isObsolete) throws IOException {
        List<byte[]> tuples = new ArrayList<>();
        request(GET, REQUEST_DUMP, new byte[0], message -> {
            if (translation(message).filter(isObsolete).isPresent()) {
                ByteBuffer tuple = attribute(message, HEADER_BYTES, TUPLE_ORIGINAL);
                tuples.add(ByteBuffer.allocate(tuple.limit()).put(tuple).array());
            }
        });
        for (byte[] tuple : tuples) {
            request(DELETE, REQUEST_ACK, tuple, _ -> {});
        }
    }

    /** The kernel queues each part of its response during the preceding call, so nothing has to wait. */
    private void request(int type, int flags, byte[] attributes, Consumer<ByteBuffer> entries) throws IOException {
        ByteBuffer request =
                ByteBuffer.allocate(HEADER_BYTES + attributes.length).order(ByteOrder.nativeOrder());
        request.putInt(request.capacity()).putShort((short) type).putShort((short) flags);
        requests.send(request.put(NETLINK_HEADER_BYTES, AF_INET)
                .put(HEADER_BYTES, attributes)
                .array());
        while (true) {
            for (ByteBuffer message :
                    messages(requests.receive().orElseThrow(() -> new IOException("conntrack sent no response")))) {
                if (type(message) == DONE || type(message) == ERROR) {
                    int error = -message.getInt(NETLINK_HEADER_BYTES);
                    if (error > 0 && error != ENOENT) {
                        throw new IOException("conntrack refused a request with error " + error
                                + "; it needs root and the module nf_conntrack_netlink");
                    }
                    return;
                }
                entries.accept(message);
            }
        }
    }

    private Optional<Translation> translation(ByteBuffer message) {
        if (message.get(NETLINK_HEADER_BYTES) != AF_INET) {
            return Optional.empty();
        }
        ByteBuffer original = attribute(message, HEADER_BYTES, TUPLE_ORIGINAL);
        ByteBuffer reply = attribute(message, HEADER_BYTES, TUPLE_REPLY);
        int pod = number(original, TUPLE_IP, IP_SOURCE);
        int address = number(reply, TUPLE_IP, IP_DESTINATION);
        if (pod == address || !pods.contains(Translation.host(pod))) {
            return Optional.empty();
        }
        return Optional.of(new Translation(
                number(original, TUPLE_PROTOCOL, PROTOCOL_NUMBER),
                pod,
                number(original, TUPLE_PROTOCOL, SOURCE_PORT) | number(original, TUPLE_PROTOCOL, ICMP_ID),
                address,
                number(reply, TUPLE_PROTOCOL, DESTINATION_PORT),
                number(reply, TUPLE_IP, IP_SOURCE),
                number(reply, TUPLE_PROTOCOL, SOURCE_PORT)));
    }

    /** Reads a big-endian field of a tuple, or 0 if it is absent. */
    private static int number(ByteBuffer tuple, int group, int type) {
        ByteBuffer field = attribute(attribute(tuple, ATTRIBUTE_HEADER_BYTES, group), ATTRIBUTE_HEADER_BYTES, type);
        int value = 0;
        for (int i = ATTRIBUTE_HEADER_BYTES; i < field.limit(); i++) {
            value = (value << Byte.SIZE) | Byte.toUnsignedInt(field.get(i));
        }
        return value;
    }

    /** Returns an attribute with its header, or an empty buffer. */
    private static ByteBuffer attribute(ByteBuffer parent, int offset, int type) {
        for (int at = offset; at < parent.limit(); at += aligned(parent.getChar(at))) {
            if ((parent.getChar(at + Short.BYTES) & ATTRIBUTE_TYPE_MASK) == type) {
                return parent.slice(at, parent.getChar(at)).order(ByteOrder.nativeOrder());
            }
        }
        return ByteBuffer.allocate(0);
    }

    private static List<ByteBuffer> messages(ByteBuffer datagram) {
        List<ByteBuffer> messages = new ArrayList<>();
        for (int at = 0; at < datagram.limit(); at += aligned(datagram.getInt(at))) {
            messages.add(datagram.slice(at, datagram.getInt(at)).order(ByteOrder.nativeOrder()));
        }
        return messages;
    }

    private static int type(ByteBuffer message) {
        return message.getChar(Integer.BYTES);
    }

    private static int aligned(int bytes) {
        return (bytes + 3) & ~3;
    }

    @Override
    public void close() {
        parts.close();
    }
}
