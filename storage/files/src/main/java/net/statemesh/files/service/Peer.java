// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.service;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import net.statemesh.files.model.Call;
import net.statemesh.files.model.Message;
import net.statemesh.files.model.Request;
import net.statemesh.files.wire.Channel;
import org.jspecify.annotations.Nullable;

/** One connection to the service. A slow client fills only its own queue, and is then disconnected. */
final class Peer implements AutoCloseable {
    private static final int MAX_CALLS = 1024;
    private static final int MAX_QUEUED_MESSAGES = 8192;

    /** Set by the engine's thread when the connection has a session. */
    volatile CacheLeases.@Nullable Lease lease;

    /** Only the engine's thread uses it. */
    @Nullable
    Session session;

    private final Channel channel;
    private final BlockingQueue<Message> outgoing = new LinkedBlockingQueue<>(MAX_QUEUED_MESSAGES);
    private final AtomicInteger calls = new AtomicInteger();
    private final Thread sender;

    Peer(Channel channel) {
        this.channel = channel;
        sender = Thread.ofPlatform().name("files-send").daemon().unstarted(this::sendAll);
        sender.start();
    }

    Call receive() throws IOException {
        Call call = channel.receive(Call.class);
        if (!(call.request() instanceof Request.Acknowledge) && calls.incrementAndGet() > MAX_CALLS) {
            throw new IOException("the client has more than " + MAX_CALLS + " calls in progress");
        }
        return call;
    }

    void send(Message message) {
        if (message.kind() == Message.Kind.RESPONSE) {
            calls.decrementAndGet();
        }
        if (!outgoing.offer(message)) {
            close();
        }
    }

    private void sendAll() {
        try {
            while (true) {
                List<Message> messages = new ArrayList<>(List.of(outgoing.take()));
                outgoing.drainTo(messages);
                channel.send(messages);
            }
        } catch (IOException | InterruptedException _) {
            channel.close();
        }
    }

    @Override
    public void close() {
        channel.close();
        sender.interrupt();
    }
}
