// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.fuse;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.IoEvent;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import net.statemesh.machine.Fuse;
import net.statemesh.machine.Parts;
import net.statemesh.storage.fuse.RequestRing.Entry;
import net.statemesh.storage.fuse.VolumeFile.Reply;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.syscall.SystemCall;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a volume on a FUSE connection that another process holds open. When this server is closed or killed, requests
 * wait, and the next server continues with them. Requests are read and replied to in the volume's event loop, so they
 * change threads only to reach a disk. {@link #close} must run outside that loop.
 */
public final class FuseServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FuseServer.class);
    private static final int F_SETFL = 4;
    private static final int O_NONBLOCK = 04000;

    private final Parts resources = new Parts();
    private final AttachedVolume volume;
    private final VolumeFile file;
    private final FileDescriptor connection;
    private final RequestRing ring;
    private @Nullable IoRegistration registration;
    private boolean isReading;
    private boolean hasComplained;
    private volatile boolean isClosed;
    private volatile boolean hasFailed;

    /**
     * Takes a duplicate of the connection from its holder. Call {@link #start} next.
     *
     * @param descriptor the number of the holder's descriptor for {@code /dev/fuse}
     * @param requests a file in memory, which belongs to this connection
     */
    public FuseServer(long holderPid, int descriptor, Path requests, AttachedVolume volume) throws IOException {
        this.volume = volume;
        file = new VolumeFile(volume);
        try {
            connection = new FileDescriptor(duplicate(resources, holderPid, descriptor));
            SystemCall.FCNTL.call(connection.intValue(), F_SETFL, O_NONBLOCK);
            ring = new RequestRing(map(requests));
        } catch (IOException e) {
            resources.close();
            throw e;
        }
    }

    /** Whether the kernel and this process's seccomp filter allow it to take a descriptor from another process. */
    public static boolean isSupported() {
        try (Parts probe = new Parts()) {
            duplicate(probe, ProcessHandle.current().pid(), 1);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /**
     * Allocates the file for a new connection. It is written in full, so that a full file system cannot fail a request
     * later.
     */
    public static void createRequestFile(Path requests) throws IOException {
        Files.write(requests, new byte[RequestRing.BYTES]);
    }

    private static int duplicate(Parts owner, long pid, int descriptor) throws IOException {
        try (Parts temporary = new Parts()) {
            return SystemCall.PIDFD_GETFD.descriptor(
                    owner, SystemCall.PIDFD_OPEN.descriptor(temporary, pid), descriptor);
        }
    }

    @SuppressWarnings("MustBeClosedChecker") // The arena is closed with the other resources.
    private ByteBuffer map(Path requests) throws IOException {
        try (FileChannel channel = FileChannel.open(requests, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            // A page fault while the process is being killed would make the kernel fail the request, so the pages are
            // loaded.
            var memory =
                    channel.map(FileChannel.MapMode.READ_WRITE, 0, RequestRing.BYTES, resources.keep(Arena.ofShared()));
            memory.load();
            return memory.asByteBuffer();
        }
    }

    /** Begins to serve once the volume is ready. */
    public FuseServer start() {
        volume.whenReady(() -> volume.loop().execute(this::register));
        return this;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the listener handles the result
    private void register() {
        if (isClosed) {
            return;
        }
        var registered = ((IoEventLoop) volume.loop()).register(new Readiness());
        registered.addListener(_ -> {
            if (!registered.isSuccess()) {
                fail(registered.cause());
                return;
            }
            registration = registered.getNow();
            setReading(true);
            ring.recover().forEach(this::serve);
        });
    }

    private void readRequests() throws IOException {
        while (!isClosed) {
            Optional<Entry> reserved = ring.reserve();
            if (reserved.isEmpty()) {
                setReading(false);
                return;
            }
            Entry entry = reserved.get();
            ByteBuffer bytes = entry.bytes();
            if (connection.read(bytes, 0, bytes.limit()) <= 0) {
                entry.release();
                return;
            }
            serve(entry);
        }
    }

    private void serve(Entry entry) {
        if (isClosed) {
            return;
        }
        ByteBuffer request = entry.bytes();
        if (!Fuse.needsReply(request.getInt(Fuse.OPCODE_AT))) {
            entry.release();
        } else if (entry.isApplied()) {
            reply(entry, VolumeFile.applied(request));
        } else {
            var _ = file.perform(request).whenComplete((reply, failure) -> complete(entry, reply, failure));
        }
    }

    /**
     * A request that fails because the attachment has ended gets no reply. The service may only be stopping, and the
     * next process then serves it.
     */
    private void complete(Entry entry, Reply reply, @Nullable Throwable failure) {
        if (isClosed || (failure != null && volume.hasEnded())) {
            return;
        }
        if (failure != null) {
            complain(failure);
            reply(entry, Reply.error(VolumeFile.EIO));
            return;
        }
        if (reply.error() == 0 && VolumeFile.changesData(entry.bytes())) {
            entry.markApplied();
        }
        reply(entry, reply);
    }

    private void reply(Entry entry, Reply reply) {
        int length = Fuse.OUT_HEADER_BYTES + reply.body().length;
        ByteBuf out = PooledByteBufAllocator.DEFAULT.directBuffer(length);
        try {
            out.writeIntLE(length)
                    .writeIntLE(-reply.error())
                    .writeLongLE(entry.bytes().getLong(Fuse.UNIQUE_AT))
                    .writeBytes(reply.body());
            ByteBuffer bytes = out.internalNioBuffer(0, length);
            connection.write(bytes, bytes.position(), bytes.limit());
        } catch (FileNotFoundException _) {
            // ENOENT: the previous process had already replied, or the connection has ended.
        } catch (IOException e) {
            fail(e);
            return;
        } finally {
            out.release();
        }
        entry.release();
        setReading(true);
    }

    private void setReading(boolean wanted) {
        if (registration != null && isReading != wanted) {
            isReading = wanted;
            registration.submit(wanted ? EpollIoOps.EPOLLIN : EpollIoOps.EPOLLERR);
        }
    }

    private void fail(Throwable cause) {
        LOG.info("event=fuse-closed cause=\"{}\"", cause.getMessage());
        hasFailed = true;
        closeInLoop();
    }

    private void complain(Throwable failure) {
        if (!hasComplained) {
            hasComplained = true;
            LOG.warn("event=fuse-failed cause=\"{}\"", failure.getMessage());
        }
    }

    /** Whether it has stopped serving without being closed. */
    public boolean hasFailed() {
        return hasFailed;
    }

    @Override
    public void close() {
        if (!isClosed) {
            volume.loop().submit(this::closeInLoop).awaitUninterruptibly();
        }
    }

    private void closeInLoop() {
        isClosed = true;
        if (registration != null) {
            registration.cancel();
        }
        resources.close();
    }

    private final class Readiness implements EpollIoHandle {
        @Override
        public FileDescriptor fd() {
            return connection;
        }

        @Override
        public void handle(IoRegistration registered, IoEvent event) {
            try {
                if (!isReading) {
                    throw new IOException("the kernel has aborted the connection");
                }
                readRequests();
            } catch (IOException | RuntimeException e) {
                fail(e);
            }
        }

        @Override
        public void close() {
            closeInLoop();
        }
    }
}
