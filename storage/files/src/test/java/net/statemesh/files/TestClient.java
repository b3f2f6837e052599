// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import net.statemesh.files.cache.DiskCache;
import net.statemesh.files.client.ServiceLink;
import net.statemesh.files.client.SharedFileSystem;
import net.statemesh.files.fuse.KernelCache;
import net.statemesh.files.fuse.Operations;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.RangeLock;
import net.statemesh.files.model.Request;
import net.statemesh.files.store.Blocks;

/** Uses a {@link SharedFileSystem} by paths, in place of the kernel. It reaches the service through its own relay. */
final class TestClient implements Tree, AutoCloseable {
    private static final AtomicLong CALLS = new AtomicLong();
    private static final KernelCache NO_KERNEL = new KernelCache() {
        @Override
        public void dropAttributes(long inode) {}

        @Override
        public void dropPages(long inode) {}

        @Override
        public void dropName(long parent, Bytes name) {}
    };

    /** An open file. Its handle is also the owner of its locks. */
    record OpenFile(SharedFileSystem fs, long inode, long handle) implements AutoCloseable {
        void write(long offset, byte[] data) {
            fs.write(inode, handle, offset, MemorySegment.ofArray(data), false);
        }

        byte[] read() {
            byte[] content = new byte[(int) fs.attributes(inode).size()];
            return Arrays.copyOf(content, fs.read(inode, handle, 0, MemorySegment.ofArray(content)));
        }

        void sync() {
            fs.sync(inode, handle);
        }

        void lock(RangeLock.Mode mode, long first, long last, boolean wait) {
            fs.lock(inode, new RangeLock(0, handle, handle, false, mode, first, last, 1), wait, () -> false);
        }

        void lock() {
            lock(RangeLock.Mode.EXCLUSIVE, 0, Long.MAX_VALUE, false);
        }

        OpenFile through(TestClient successor) {
            return new OpenFile(successor.fs, inode, handle);
        }

        @Override
        public void close() {
            try {
                fs.close(inode, handle, handle);
            } finally {
                fs.release(inode, handle);
            }
        }
    }

    final Relay relay;
    final SharedFileSystem fs;

    TestClient(Path folder, int port, SSLContext tls, Blocks blocks, Duration timeout, long heapBytes)
            throws IOException, InterruptedException {
        Files.createDirectories(folder);
        relay = new Relay(port);
        fs = new SharedFileSystem(
                new ServiceLink.Settings(
                        InetSocketAddress.createUnresolved("127.0.0.1", relay.port()),
                        tls,
                        folder.getFileName().toString(),
                        folder.resolve("session"),
                        timeout),
                blocks,
                new SharedFileSystem.Resources(
                        folder.resolve("handles"),
                        new DiskCache(folder.resolve("cache"), 8 << 20),
                        NO_KERNEL,
                        heapBytes));
        fs.connect(_ -> {});
    }

    Inode stat(String path) {
        return path.isEmpty() ? fs.attributes(Inode.ROOT) : fs.lookup(parent(path), name(path));
    }

    /** Creates the file if it does not exist. */
    OpenFile open(String path) {
        try {
            Inode existing = stat(path);
            fs.requireCurrentPath();
            return open(existing);
        } catch (ErrnoException e) {
            if (e.errno() == Errno.ESTALE) {
                return open(stat(path));
            }
            if (e.errno() != Errno.ENOENT) {
                throw e;
            }
            return open(fs.attributes(create(path, Inode.REGULAR)));
        }
    }

    private OpenFile open(Inode inode) {
        if (inode.isDirectory()) {
            throw Errno.EISDIR.exception();
        }
        OpenFile file = new OpenFile(fs, inode.id(), CALLS.incrementAndGet());
        fs.open(file.inode(), file.handle(), true);
        return file;
    }

    @Override
    public void write(String path, long offset, byte[] data) {
        try (OpenFile file = open(path)) {
            file.write(offset == END ? fs.attributes(file.inode()).size() : offset, data);
        }
    }

    @Override
    public void resize(String path, long size) {
        fs.setAttributes(0, new Request.SetAttributes(stat(path).id(), null, null, null, size, null, null));
    }

    @Override
    public void mkdir(String path) {
        create(path, Inode.DIRECTORY);
    }

    @Override
    public void link(String existing, String path) {
        change(new Request.Link(stat(existing).id(), parent(path), name(path)));
    }

    @Override
    public void rename(String from, String to) {
        change(new Request.Rename(parent(from), name(from), parent(to), name(to), 0));
    }

    @Override
    public void remove(String path) {
        change(new Request.Remove(parent(path), name(path), stat(path).isDirectory()));
    }

    @Override
    public byte[] read(String path) {
        try (OpenFile file = open(stat(path))) {
            return file.read();
        }
    }

    @Override
    public int links(String path) {
        return stat(path).links();
    }

    @Override
    public Optional<List<String>> list(String path) {
        Inode directory = stat(path);
        List<String> names = new ArrayList<>();
        for (List<Operations.Listed> page = fs.list(directory.id(), DirectoryEntry.START);
                !page.isEmpty();
                page = fs.list(directory.id(), page.getLast().position())) {
            page.forEach(listed -> names.add(listed.entry().name().toString()));
        }
        return directory.isDirectory() ? Optional.of(names) : Optional.empty();
    }

    private long create(String path, int type) {
        return change(new Request.Create(parent(path), name(path), type | 0755, 0, 0, 0, Bytes.EMPTY));
    }

    private long change(Request request) {
        return fs.change(CALLS.incrementAndGet(), request);
    }

    private long parent(String path) {
        return stat(path.substring(0, Math.max(0, path.lastIndexOf('/')))).id();
    }

    private static Bytes name(String path) {
        return Bytes.of(path.substring(path.lastIndexOf('/') + 1));
    }

    /** Commits nothing, like a daemon that is killed. */
    @Override
    public void close() throws IOException {
        fs.close();
        relay.close();
    }
}
