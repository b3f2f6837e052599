// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** A DNS server on loopback that serves the records a test gives it. */
final class FakeResolver implements AutoCloseable {
    private final DatagramSocket socket;
    private volatile List<Record> records = List.of();
    private volatile int responseCode = Rcode.NOERROR;

    FakeResolver() throws IOException {
        socket = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"));
        Thread.ofVirtual().start(this::serve);
    }

    String address() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    /** Replaces all records. Each line is {@code NAME TYPE VALUE}. */
    void publish(String... lines) throws IOException {
        List<Record> parsed = new ArrayList<>();
        for (String line : lines) {
            String[] parts = line.split(" ", 3);
            parsed.add(Record.fromString(
                    Name.fromString(parts[0], Name.root), Type.value(parts[1]), DClass.IN, 0, parts[2], Name.root));
        }
        records = parsed;
        responseCode = Rcode.NOERROR;
    }

    void fail() {
        responseCode = Rcode.SERVFAIL;
    }

    private void serve() {
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                socket.receive(packet);
                Message message = new Message(packet.getData());
                Record query = message.getQuestion();
                message.getHeader().setFlag(Flags.QR);
                message.getHeader().setRcode(responseCode);
                records.stream()
                        .filter(each -> each.getName().equals(query.getName())
                                && (each.getType() == query.getType() || each.getType() == Type.CNAME))
                        .forEach(each -> message.addRecord(each, Section.ANSWER));
                packet.setData(message.toWire());
                socket.send(packet);
            }
        } catch (IOException e) {
            if (!socket.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
