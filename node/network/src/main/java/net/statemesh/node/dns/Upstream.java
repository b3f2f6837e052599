// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.dns;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.xbill.DNS.Message;

/** Forwards queries for names outside the zone to the node's DNS servers, with a random query ID. */
final class Upstream {
    /** Short enough to retry while the client still waits. */
    private static final int TIMEOUT_MILLIS = 1500;

    private static final int ROUNDS = 2;
    private static final int MAX_BYTES = 65_535;
    private static final int ID_BYTES = 2;
    private static final int BYTE_BITS = 8;

    private final Supplier<List<InetSocketAddress>> servers;
    private final SecureRandom random = new SecureRandom();

    /** Calls {@code servers} for each query, because they change with the network. */
    Upstream(Supplier<List<InetSocketAddress>> servers) {
        this.servers = servers;
    }

    /** Returns the reply with the query's original ID, or empty if no server responds. */
    Optional<byte[]> ask(byte[] query, boolean overTcp) {
        byte[] asked = query.clone();
        number(asked, random.nextInt(1 << (ID_BYTES * BYTE_BITS)));
        for (int round = 0; round < ROUNDS; round++) {
            for (InetSocketAddress server : servers.get()) {
                try {
                    byte[] reply = overTcp ? overTcp(server, asked) : overUdp(server, asked);
                    number(reply, number(query));
                    return Optional.of(reply);
                } catch (IOException e) {
                    // Try the next server.
                }
            }
        }
        return Optional.empty();
    }

    private static byte[] overUdp(InetSocketAddress server, byte[] query) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(server);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.send(new DatagramPacket(query, query.length));
            DatagramPacket received = new DatagramPacket(new byte[MAX_BYTES], MAX_BYTES);
            byte[] reply;
            do {
                received.setLength(MAX_BYTES);
                socket.receive(received);
                reply = Arrays.copyOf(received.getData(), received.getLength());
            } while (!answers(reply, query));
            return reply;
        }
    }

    /** Datagrams can be spoofed, so the ID and the question, if the reply has one, must match the query. */
    private static boolean answers(byte[] reply, byte[] query) {
        try {
            Message read = new Message(reply);
            Message asked = new Message(query);
            return read.getHeader().getID() == asked.getHeader().getID()
                    && (read.getQuestion() == null || read.getQuestion().equals(asked.getQuestion()));
        } catch (IOException e) {
            return false;
        }
    }

    private static byte[] overTcp(InetSocketAddress server, byte[] query) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(server, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.write(framed(query));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return in.readNBytes(in.readUnsignedShort());
        }
    }

    /** Adds the length prefix for TCP (RFC 1035, section 4.2.2). */
    static byte[] framed(byte[] message) {
        byte[] framed = new byte[message.length + ID_BYTES];
        number(framed, message.length);
        System.arraycopy(message, 0, framed, ID_BYTES, message.length);
        return framed;
    }

    private static int number(byte[] message) {
        return Byte.toUnsignedInt(message[0]) << BYTE_BITS | Byte.toUnsignedInt(message[1]);
    }

    private static void number(byte[] message, int number) {
        message[0] = (byte) (number >>> BYTE_BITS);
        message[1] = (byte) number;
    }
}
