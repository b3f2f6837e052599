// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.zone.queue.WorkQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Learns from the kernel's notifications that a transaction has deleted a table without replacing it. */
public final class TableWatch {
    private static final int GROUP_NFTABLES = 1 << 6;
    private static final int NEW_TABLE = 0xa00;
    private static final int DELETE_TABLE = 0xa02;
    private static final int NEW_GENERATION = 0xa0f;
    private static final int DESTROY_TABLE = 0xa1a;

    /** The table's name is the first attribute of a message. */
    private static final int NAME_OFFSET = 24;

    private static final int QUEUE_BYTES = 256 << 10;

    /** Bounds how long the thread outlives a closed watch. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(TableWatch.class);

    private final NetlinkSocket socket;
    private final ByteBuffer name;
    private final Runnable onLoss;
    private boolean isDeleted;

    private TableWatch(NftTable table, Runnable onLoss) throws IOException {
        socket = new NetlinkSocket();
        name = StandardCharsets.US_ASCII.encode(table.name() + '\0');
        this.onLoss = onLoss;
    }

    /** Repeats {@code repair} as a {@link Daemon} does, and ends its pause when the table is lost. */
    public static Parts maintain(NftTable table, String loop, Daemon.Turn repair) {
        WorkQueue<String> wakeups = new WorkQueue<>();
        Parts parts = start(table, () -> wakeups.add(loop));
        wakeups.add(loop);
        Daemon daemon = Daemon.start(loop, Set.of(IOException.class, StateMeshException.class), () -> {
            wakeups.next();
            Duration pause = Duration.ZERO;
            try {
                pause = repair.take();
            } finally {
                wakeups.addAfter(loop, pause);
            }
            return Duration.ZERO;
        });
        parts.keep(daemon::closeAndWait);
        return parts;
    }

    /** {@code onLoss} must not block. It also runs when the kernel has dropped notifications. */
    public static Parts start(NftTable table, Runnable onLoss) {
        Parts parts = new Parts();
        try {
            TableWatch watch = new TableWatch(table, onLoss);
            parts.keep(watch::closeSocket);
            watch.socket.subscribe(GROUP_NFTABLES, QUEUE_BYTES);
            parts.keep(Daemon.startOnPlatformThread(table.name(), Set.of(IOException.class), () -> {
                watch.socket.await(MAX_WAIT);
                watch.drain();
                return Duration.ZERO;
            }));
        } catch (IOException e) {
            LOG.warn("only the periodic check will restore the nftables table {}: {}", table, e.getMessage());
        }
        return parts;
    }

    private synchronized void drain() throws IOException {
        for (Optional<ByteBuffer> next = socket.receive(); next.isPresent(); next = socket.receive()) {
            read(next.get());
        }
        if (socket.takeOverflow()) {
            onLoss.run();
        }
    }

    private void read(ByteBuffer messages) {
        for (int at = 0; at + NAME_OFFSET <= messages.limit(); at += Math.max(NAME_OFFSET, messages.getInt(at))) {
            int type = messages.getChar(at + Integer.BYTES);
            if (type == NEW_GENERATION && isDeleted) {
                isDeleted = false;
                onLoss.run();
            } else if ((type == NEW_TABLE || type == DELETE_TABLE || type == DESTROY_TABLE)
                    && hasName(messages, at + NAME_OFFSET)) {
                isDeleted = type != NEW_TABLE;
            }
        }
    }

    private boolean hasName(ByteBuffer messages, int at) {
        return messages.slice(at, Math.min(name.limit(), messages.limit() - at)).equals(name);
    }

    private synchronized void closeSocket() {
        socket.close();
    }
}
