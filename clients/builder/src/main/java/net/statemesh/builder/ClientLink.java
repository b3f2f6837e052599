// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import net.statemesh.cli.build.protocol.BuildChannel;
import net.statemesh.cli.build.protocol.BuildOrder;
import net.statemesh.cli.build.protocol.Frame;
import net.statemesh.cli.build.protocol.RelayedConnections;
import net.statemesh.cli.operation.DeployListener;

/**
 * The pod's side of the channel to the client, its only way to the zone's registry. The client keeps the credentials
 * and passes on only tokens.
 */
final class ClientLink implements DeployListener, AutoCloseable {
    private static final int MAX_PROXY_HEAD_BYTES = 4 << 10;
    private static final Duration TOKEN_TIMEOUT = Duration.ofMinutes(2);
    private static final int BACKLOG = 8;

    private final BuildChannel channel;
    private final RelayedConnections relayed;
    private final ServerSocket proxy = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
    private final BlockingQueue<String> tokens = new ArrayBlockingQueue<>(1);

    ClientLink(BuildChannel channel) throws IOException {
        this.channel = channel;
        this.relayed = new RelayedConnections(channel);
    }

    BuildOrder receiveOrder() throws IOException {
        return receive(Frame.Type.ORDER).json(BuildOrder.class);
    }

    void receiveSource(Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            for (Frame part = receive(Frame.Type.SOURCE);
                    part.content().length > 0;
                    part = receive(Frame.Type.SOURCE)) {
                out.write(part.content());
            }
        }
    }

    /**
     * Starts two background threads. One accepts connections to {@link #proxy()}, and the other receives the client's
     * registry data and tokens. Call it after the order and any source have been received.
     *
     * @param onLoss runs on the receiving thread if the channel fails or closes, or if the client sends an
     *     unexpected frame
     */
    void follow(Runnable onLoss) {
        Thread.ofPlatform().daemon().name("registry-proxy").start(this::acceptConnections);
        Thread.ofPlatform().daemon().name("client").start(() -> {
            try {
                while (true) {
                    Frame frame = channel.receive();
                    if (frame.type() == Frame.Type.DATA) {
                        relayed.deliver(frame);
                    } else if (frame.type() != Frame.Type.TOKEN || !tokens.offer(frame.text())) {
                        throw new IOException("the client sent an unexpected " + frame.type());
                    }
                }
            } catch (IOException _) {
                onLoss.run();
            }
        });
    }

    /** An HTTP proxy whose every tunnel leads to the zone's registry. */
    InetSocketAddress proxy() {
        return new InetSocketAddress(proxy.getInetAddress(), proxy.getLocalPort());
    }

    /**
     * Asks the client for a registry token with this scope, and waits for the response. {@link #follow} must have been
     * called.
     *
     * @return the token, or an empty string if the client denies the scope, {@link #TOKEN_TIMEOUT} passes, or the
     *     thread is interrupted
     */
    synchronized String token(String scope) {
        channel.trySend(Frame.text(Frame.Type.TOKEN, scope));
        try {
            return Objects.toString(tokens.poll(TOKEN_TIMEOUT.toSeconds(), TimeUnit.SECONDS), "");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    @Override
    public void progress(String line) {
        channel.trySend(Frame.text(Frame.Type.PROGRESS, line));
    }

    @Override
    public void done(String line) {
        channel.trySend(Frame.text(Frame.Type.DONE, line));
    }

    @Override
    public void buildOutput(String line) {
        channel.trySend(Frame.text(Frame.Type.OUTPUT, line));
    }

    private Frame receive(Frame.Type type) throws IOException {
        Frame frame = channel.receive();
        if (frame.type() != type) {
            throw new IOException("the client sent " + frame.type() + " instead of " + type);
        }
        return frame;
    }

    private void acceptConnections() {
        for (int number = 1; !proxy.isClosed(); number++) {
            try {
                tunnel(proxy.accept(), number);
            } catch (IOException _) {
                // The registry client reports a connection that failed.
            }
        }
    }

    private void tunnel(Socket socket, int number) throws IOException {
        try {
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                int next = socket.getInputStream().read();
                if (next < 0 || head.length() > MAX_PROXY_HEAD_BYTES) {
                    throw new EOFException();
                }
                head.append((char) next);
            }
            channel.send(new Frame(Frame.Type.CONNECT, number, new byte[0]));
            relayed.add(number, socket);
            socket.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(US_ASCII));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        relayed.close();
        proxy.close();
    }
}
