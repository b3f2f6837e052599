// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.dns;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import net.statemesh.daemon.Daemon;
import net.statemesh.dns.Replies;
import net.statemesh.machine.Parts;
import net.statemesh.node.dns.QueryResolver.Query;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;

/**
 * Serves DNS over UDP and TCP to the zone's pods (RFC 1035). Forwarded queries and aliases are resolved on virtual
 * threads, so other UDP queries never wait for them.
 */
public final class DnsServer implements AutoCloseable {
    public static final int PORT = 53;

    /** Limits pending forwarded UDP queries, in total and per client. Further queries get SERVFAIL. */
    private static final int MAX_WAITING = 2000;

    private static final int MAX_WAITING_OF_ONE = 200;
    private static final int MAX_CONNECTIONS = 500;
    private static final int MAX_CONNECTIONS_OF_ONE = 50;
    private static final int IDLE_MILLIS = 10_000;
    private static final int BACKLOG = 128;
    private static final int MAX_QUERY_BYTES = 4096;
    private static final int RECEIVE_BUFFER_BYTES = 1 << 20;
    private static final Logger LOG = LoggerFactory.getLogger(DnsServer.class);

    private final QueryResolver questions;
    private final Predicate<InetAddress> mayAsk;
    private final DatagramChannel datagrams;
    private final ServerSocket connections;
    private final ClientLimiter waiting = new ClientLimiter(MAX_WAITING, MAX_WAITING_OF_ONE);
    private final ClientLimiter connected = new ClientLimiter(MAX_CONNECTIONS, MAX_CONNECTIONS_OF_ONE);
    private final Parts parts = new Parts();
    private final List<Thread> readers = new ArrayList<>();

    private DnsServer(QueryResolver questions, Predicate<InetAddress> mayAsk, InetSocketAddress listen)
            throws IOException {
        this.questions = questions;
        this.mayAsk = mayAsk;
        try {
            connections = parts.keep(new ServerSocket(listen.getPort(), BACKLOG, listen.getAddress()));
            datagrams = parts.keep(DatagramChannel.open());
            datagrams.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES);
            datagrams.bind(new InetSocketAddress(listen.getAddress(), connections.getLocalPort()));
        } catch (IOException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    /**
     * Starts the server.
     *
     * @param mayAsk the allowed clients. Others are refused, because an open resolver enables amplification
     *     attacks.
     */
    static DnsServer open(InetSocketAddress listen, QueryResolver questions, Predicate<InetAddress> mayAsk)
            throws IOException {
        DnsServer server = new DnsServer(questions, mayAsk, listen);
        server.readers.add(Thread.ofPlatform().name("dns-udp").daemon().start(server::serveDatagrams));
        server.readers.add(Thread.ofVirtual().name("dns-tcp").start(server::serveConnections));
        return server;
    }

    int port() {
        return connections.getLocalPort();
    }

    @Override
    public void close() {
        parts.close();
        readers.forEach(Daemon::awaitEnd);
    }

    private void serveDatagrams() {
        ByteBuffer buffer = ByteBuffer.allocate(MAX_QUERY_BYTES);
        while (datagrams.isOpen()) {
            try {
                buffer.clear();
                SocketAddress from = datagrams.receive(buffer);
                buffer.flip();
                byte[] wire = new byte[buffer.remaining()];
                buffer.get(wire);
                if (from instanceof InetSocketAddress client) {
                    datagram(wire, client);
                }
            } catch (IOException | RuntimeException e) {
                if (datagrams.isOpen()) {
                    LOG.warn("a DNS query failed: {}", e.toString());
                }
            }
        }
    }

    private void datagram(byte[] wire, InetSocketAddress client) throws IOException {
        Query query = Query.read(wire);
        if (query == null) {
            return;
        }
        Optional<Message> reply = answer(query, client.getAddress());
        if (reply.isPresent()) {
            send(Replies.wire(reply.get(), Replies.maxDatagramBytes(query.message())), client);
        } else if (waiting.take(client.getAddress())) {
            Thread.ofVirtual().name("dns-forward").start(() -> {
                try {
                    send(questions.forward(query, false), client);
                } catch (IOException e) {
                    LOG.debug("client={} is gone: {}", client, e.getMessage());
                } finally {
                    waiting.giveBack(client.getAddress());
                }
            });
        } else {
            send(Replies.of(query.message(), Rcode.SERVFAIL).toWire(), client);
        }
    }

    private Optional<Message> answer(Query query, InetAddress client) {
        return mayAsk.test(client) ? questions.answer(query) : Optional.of(Replies.of(query.message(), Rcode.REFUSED));
    }

    private void send(byte[] reply, InetSocketAddress client) throws IOException {
        datagrams.send(ByteBuffer.wrap(reply), client);
    }

    private void serveConnections() {
        while (!connections.isClosed()) {
            try {
                Socket socket = connections.accept();
                if (connected.take(socket.getInetAddress())) {
                    Thread.ofVirtual().name("dns-connection").start(() -> serve(socket));
                } else {
                    socket.close();
                }
            } catch (IOException e) {
                if (!connections.isClosed()) {
                    LOG.warn("a DNS connection could not be accepted: {}", e.toString());
                }
            }
        }
    }

    private void serve(Socket socket) {
        InetAddress client = socket.getInetAddress();
        try (socket) {
            socket.setSoTimeout(IDLE_MILLIS);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte @Nullable [] wire = next(in);
            while (wire != null && !connections.isClosed()) {
                Query query = Query.read(wire);
                if (query == null) {
                    return;
                }
                byte[] reply =
                        answer(query, client).map(Message::toWire).orElseGet(() -> questions.forward(query, true));
                socket.getOutputStream().write(Upstream.framed(reply));
                wire = next(in);
            }
        } catch (IOException e) {
            LOG.debug("client={} closed its connection: {}", client, e.getMessage());
        } finally {
            connected.giveBack(client);
        }
    }

    private static byte @Nullable [] next(DataInputStream in) throws IOException {
        try {
            int length = in.readUnsignedShort();
            return length > MAX_QUERY_BYTES ? null : in.readNBytes(length);
        } catch (EOFException e) {
            return null;
        }
    }
}
