// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.distribution;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection at the server. A member that does not read is disconnected, so it cannot delay the others. */
final class Subscriber implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Subscriber.class);
    private static final int MAX_QUEUED_FRAMES = 256;
    private static final byte[] HEARTBEAT = new Message.Locations(Map.of()).frame();
    private static final byte[] END = {};

    private final Socket socket;
    private final BlockingQueue<byte[]> frames = new ArrayBlockingQueue<>(MAX_QUEUED_FRAMES);

    Subscriber(Socket socket) {
        this.socket = socket;
    }

    Socket socket() {
        return socket;
    }

    void send(byte[] frame) {
        if (!frames.offer(frame)) {
            close();
        }
    }

    /** Ends the connection after the frames that are queued. */
    void finish() {
        send(END);
    }

    void writeTo(OutputStream out) throws IOException, InterruptedException {
        while (true) {
            byte[] frame = frames.poll(Message.HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS);
            if (frame != null && frame.length == 0) {
                return;
            }
            out.write(frame == null ? HEARTBEAT : frame);
        }
    }

    /** Closes the TCP socket, because closing the TLS socket would wait for a blocked writer. */
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("closing a member's connection failed", e);
        }
    }
}
