// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import net.statemesh.files.model.Bytes;
import net.statemesh.machine.Fuse;

/** The descriptor of a mounted {@code /dev/fuse}: the initial negotiation, and notifications to the kernel. */
public final class FuseDevice implements KernelCache {
    static final int MAX_IO_BYTES = 1 << 20;

    private static final int INIT_BUFFER_BYTES = 16 << 10;
    private static final int MAX_BACKGROUND = 64;
    private static final int CONGESTION_THRESHOLD = 48;
    private static final int NOTIFICATION_BYTES = 512;
    private static final int NOTIFY_INVAL_INODE = 2;
    private static final int NOTIFY_INVAL_ENTRY = 3;

    private static final int POSIX_LOCKS = 1 << 1;
    private static final int FLOCK_LOCKS = 1 << 10;
    private static final int DO_READDIRPLUS = 1 << 13;
    private static final int PARALLEL_DIROPS = 1 << 18;
    private static final int CACHE_SYMLINKS = 1 << 23;
    private static final int INIT_EXT = 1 << 30;

    /** In {@code flags2}, since Linux 6.12. A pod with a user namespace needs an idmapped mount. */
    private static final int ALLOW_IDMAP = 1 << 8;

    private static final int FLAGS2_AT = 32;

    final int descriptor;

    public FuseDevice(int descriptor) {
        this.descriptor = descriptor;
    }

    /**
     * Responds to INIT, which the kernel sends once. The request is read into a file, so a later daemon can respond if
     * this one dies first; the kernel ignores a second response. Returns false if the file system is no longer mounted.
     *
     * @param sharedLocks whether the daemon handles locks; otherwise the kernel keeps them for this mount alone
     */
    public boolean initialize(Path requestFile, boolean sharedLocks) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Incoming init = new Incoming(MappedFile.open(requestFile, INIT_BUFFER_BYTES, arena));
            while (init.length() == 0) {
                if (!isRetryable(Libc.read(descriptor, init.buffer()))) {
                    return false;
                }
            }
            int wanted = Fuse.BASE_FEATURES
                    | DO_READDIRPLUS
                    | PARALLEL_DIROPS
                    | CACHE_SYMLINKS
                    | INIT_EXT
                    | (sharedLocks ? POSIX_LOCKS | FLOCK_LOCKS : 0);
            byte[] body =
                    Fuse.init(init.u32(8), wanted & init.u32(12), MAX_BACKGROUND, CONGESTION_THRESHOLD, MAX_IO_BYTES);
            if ((init.u32(12) & INIT_EXT) != 0) {
                ByteBuffer.wrap(body).order(ByteOrder.nativeOrder()).putInt(FLAGS2_AT, ALLOW_IDMAP & init.u32(16));
            }
            new Outgoing(arena.allocate(NOTIFICATION_BYTES, Long.BYTES))
                    .bytes(new Bytes(body))
                    .send(descriptor, init.unique(), 0);
            return true;
        }
    }

    /** Returns false if the result of a read means that the connection has ended. */
    static boolean isRetryable(long result) {
        return result >= 0 || result == -Libc.EINTR || result == -Libc.EAGAIN || result == -Libc.ENOENT;
    }

    @Override
    public void dropAttributes(long inode) {
        notifyKernel(NOTIFY_INVAL_INODE, out -> out.u64(inode).u64(-1).u64(0));
    }

    @Override
    public void dropPages(long inode) {
        notifyKernel(NOTIFY_INVAL_INODE, out -> out.u64(inode).u64(0).u64(0));
    }

    @Override
    public void dropName(long parent, Bytes name) {
        notifyKernel(
                NOTIFY_INVAL_ENTRY,
                out -> out.u64(parent).u32(name.length()).u32(0).bytes(name).zeros(1));
    }

    private void notifyKernel(int code, UnaryOperator<Outgoing> content) {
        try (Arena arena = Arena.ofConfined()) {
            content.apply(new Outgoing(arena.allocate(NOTIFICATION_BYTES, Long.BYTES)))
                    .send(descriptor, 0, code);
        }
    }
}
