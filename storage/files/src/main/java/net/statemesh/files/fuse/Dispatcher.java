// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongPredicate;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.Quota;
import net.statemesh.files.model.Request;
import net.statemesh.machine.Fuse;

/**
 * Translates each request into a call of {@link Operations}. The offsets are those of the request's structure in
 * {@code <linux/fuse.h>}.
 */
final class Dispatcher {
    private static final int STATFS_BLOCK_BYTES = 4096;
    private static final long UNLIMITED_INODES = 1L << 32;
    private static final Inode UNOPENED_ROOT =
            Inode.create(Inode.ROOT, Inode.DIRECTORY | 0755, 0, 0, 0, Inode.ROOT, Bytes.EMPTY, 0);

    private final Future<Operations> operations;
    private final Duration timeout;
    private final LongPredicate isInterrupted;

    Dispatcher(Future<Operations> operations, Duration timeout, LongPredicate isInterrupted) {
        this.operations = operations;
        this.timeout = timeout;
        this.isInterrupted = isInterrupted;
    }

    void execute(Incoming in, Outgoing out) {
        if (!operations.isDone() && respondEarly(in, out)) {
            return;
        }
        Operations fs = opened(in);
        NameRequests names = new NameRequests(fs, in, out, fs.cacheDeadline());
        FileRequests files = new FileRequests(fs, in, out);
        switch (in.opcode()) {
            case Fuse.LOOKUP -> out.entry(fs.lookup(in.node(), in.name(0)), names.deadline());
            case Fuse.GETATTR -> out.attributes(fs.attributes(in.node()), names.deadline());
            case Fuse.SETATTR -> names.setAttributes();
            case Fuse.READLINK -> out.bytes(fs.attributes(in.node()).target());
            case Fuse.SYMLINK -> names.make(in.name(0), Inode.SYMLINK | 0777, 0, in.secondName(0));
            case Fuse.MKNOD -> names.make(in.name(16), in.u32(0), in.u32(4), Bytes.EMPTY);
            case Fuse.MKDIR -> names.make(in.name(8), Inode.DIRECTORY | in.u32(0), 0, Bytes.EMPTY);
            case Fuse.CREATE -> files.open(names.create());
            case Fuse.UNLINK, Fuse.RMDIR ->
                fs.change(in.unique(), new Request.Remove(in.node(), in.name(0), in.opcode() == Fuse.RMDIR));
            case Fuse.RENAME -> names.rename(8, 0);
            case Fuse.RENAME2 -> names.rename(16, in.u32(8));
            case Fuse.LINK -> names.link();
            case Fuse.OPENDIR -> out.zeros(16);
            case Fuse.READDIR, Fuse.READDIRPLUS -> names.list(in.opcode() == Fuse.READDIRPLUS);
            case Fuse.SETXATTR -> names.setXattr();
            case Fuse.REMOVEXATTR -> fs.change(in.unique(), new Request.SetXattr(in.node(), in.name(0), null, 0));
            case Fuse.GETXATTR -> names.getXattr();
            case Fuse.LISTXATTR -> names.listXattrs();
            case Fuse.OPEN -> files.openExisting();
            case Fuse.READ ->
                out.skip(fs.read(in.node(), in.u64(0), in.u64(Fuse.OFFSET_AT), out.space(in.u32(Fuse.LENGTH_AT))));
            case Fuse.WRITE -> files.write();
            case Fuse.FALLOCATE -> files.allocate();
            case Fuse.FLUSH -> fs.close(in.node(), in.u64(0), in.u64(16));
            case Fuse.FSYNC -> fs.sync(in.node(), in.u64(0));
            case Fuse.RELEASE -> fs.release(in.node(), in.u64(0));
            case Fuse.GETLK -> files.testLock();
            case Fuse.SETLK, Fuse.SETLKW -> files.lock(in.opcode() == Fuse.SETLKW, isInterrupted);
            case Fuse.STATFS -> statfs(fs.usage(), out);
            // Every change of a directory is durable when it returns.
            case Fuse.FSYNCDIR, Fuse.RELEASEDIR, Fuse.DESTROY -> {}
            default -> throw Errno.ENOSYS.exception();
        }
    }

    /**
     * Sends placeholders, because a container runtime inspects the mount point, as root, before the pod has the network
     * that opening the file system needs.
     */
    private static boolean respondEarly(Incoming in, Outgoing out) {
        if (in.opcode() == Fuse.STATFS) {
            statfs(new Operations.Usage(0, 0, Quota.NONE), out);
        } else if (in.opcode() == Fuse.GETATTR && in.node() == Inode.ROOT && Caller.isRoot(in)) {
            out.attributes(UNOPENED_ROOT, System.nanoTime());
        }
        return out.payloadBytes() > 0;
    }

    private Operations opened(Incoming in) {
        try {
            // No process waits for RELEASE, and the kernel does not repeat it.
            return in.opcode() == Fuse.RELEASE
                    ? operations.get()
                    : operations.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException _) {
            throw Errno.EIO.because("the file system is not open yet");
        }
    }

    private static void statfs(Operations.Usage usage, Outgoing out) {
        long bytes = usage.quota().bytes() > 0 ? usage.quota().bytes() : Extent.MAX_FILE_BYTES;
        long inodes = usage.quota().inodes() > 0 ? usage.quota().inodes() : UNLIMITED_INODES;
        long freeBlocks = Math.max(0, bytes - usage.usedBytes()) / STATFS_BLOCK_BYTES;
        out.u64(bytes / STATFS_BLOCK_BYTES)
                .u64(freeBlocks)
                .u64(freeBlocks)
                .u64(inodes)
                .u64(Math.max(0, inodes - usage.inodes()));
        out.u32(STATFS_BLOCK_BYTES)
                .u32(DirectoryEntry.MAX_NAME_BYTES)
                .u32(STATFS_BLOCK_BYTES)
                .zeros(28);
    }
}
