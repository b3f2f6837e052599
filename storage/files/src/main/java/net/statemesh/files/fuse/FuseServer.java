// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.model.LruCache;
import net.statemesh.machine.Fuse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the kernel's requests and responds to them. Each worker thread serves one request at a time, and another worker
 * starts, up to a limit, whenever none is reading.
 *
 * <p>A request that a killed daemon has read would block its caller forever. Each worker therefore reads the start of
 * its request into a slot of a mapped file. The next daemon executes the requests that it finds there, but fails those
 * that did not fit, such as large writes, or whose response was being sent.
 */
public final class FuseServer {
    private static final Logger LOG = LoggerFactory.getLogger(FuseServer.class);
    private static final int MAX_WORKERS = 256;
    private static final int MAX_IDLE_WORKERS = 6;
    private static final int SLOT_BYTES = 4608;
    private static final int BUFFER_BYTES = FuseDevice.MAX_IO_BYTES + 8192;
    private static final int REMEMBERED_INTERRUPTS = 1024;
    private static final Duration DRAIN_POLL = Duration.ofMillis(5);
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(1);

    /** Replaces the opcode in a slot just before the response is sent. Such a request must not be executed again. */
    private static final int RESPONDING = 0;

    private final FuseDevice device;
    private final Dispatcher dispatcher;
    private final MemorySegment slots;
    private final BitSet running = new BitSet();
    private final Map<Integer, Long> nativeThreads = new HashMap<>();
    private final AtomicInteger reading = new AtomicInteger();
    private final AtomicInteger waitingForLocks = new AtomicInteger();
    private final LruCache<Long, Boolean> interrupted = new LruCache<>(REMEMBERED_INTERRUPTS);
    private final CountDownLatch unmounted = new CountDownLatch(1);
    private volatile boolean isDraining;
    private volatile long lastLogged = System.nanoTime() - LOG_INTERVAL.toNanos();

    /** Until {@code operations} is complete, most requests wait for it for up to {@code timeout}. */
    public FuseServer(FuseDevice device, Path slotFile, Future<Operations> operations, Duration timeout)
            throws IOException {
        this.device = device;
        dispatcher = new Dispatcher(operations, timeout, this::isInterrupted);
        slots = MappedFile.open(slotFile, MAX_WORKERS * SLOT_BYTES, Arena.global());
    }

    public synchronized void start() {
        IntStream.range(0, MAX_WORKERS)
                .filter(index -> new Incoming(slot(index)).length() != 0)
                .forEach(this::startWorker);
        addWorker();
    }

    public void awaitUnmount() throws InterruptedException {
        unmounted.await();
    }

    /**
     * Stops reading, and finishes the requests in progress. The next daemon repeats those that wait for a lock or take
     * too long.
     */
    public void drain() throws InterruptedException {
        isDraining = true;
        long deadline = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
        while (wakeWorkers() > waitingForLocks.get() && System.nanoTime() - deadline < 0) {
            Thread.sleep(DRAIN_POLL);
        }
    }

    /** Returns the number of workers. */
    private synchronized int wakeWorkers() {
        if (reading.get() > 0) {
            nativeThreads.values().forEach(Libc::interrupt);
        }
        return running.cardinality();
    }

    private synchronized void addWorker() {
        int free = running.nextClearBit(0);
        if (free < MAX_WORKERS && !isDraining) {
            startWorker(free);
        }
    }

    private synchronized void startWorker(int index) {
        running.set(index);
        Thread.ofPlatform().name("fuse-" + index).daemon().start(() -> work(index));
    }

    private synchronized void register(int index) {
        nativeThreads.put(index, Libc.currentThread());
    }

    private synchronized void retire(int index) {
        nativeThreads.remove(index);
        running.clear(index);
    }

    private MemorySegment slot(int index) {
        return slots.asSlice((long) index * SLOT_BYTES, SLOT_BYTES);
    }

    private void work(int index) {
        try (Arena arena = Arena.ofConfined()) {
            register(index);
            MemorySegment slot = slot(index);
            MemorySegment buffer = Libc.allocate(arena, BUFFER_BYTES);
            Outgoing out = new Outgoing(Libc.allocate(arena, BUFFER_BYTES));
            MemorySegment vectors = arena.allocateFrom(
                    ValueLayout.JAVA_LONG,
                    slot.address(),
                    SLOT_BYTES,
                    buffer.address() + SLOT_BYTES,
                    BUFFER_BYTES - SLOT_BYTES);
            Incoming head = new Incoming(slot);
            if (head.length() > SLOT_BYTES || (head.length() != 0 && head.opcode() == RESPONDING)) {
                respond(slot, out.clear(), Errno.EIO.number());
            } else if (head.length() != 0) {
                serve(slot, head, out);
            }
            while (!isDraining && read(vectors)) {
                if (head.length() > SLOT_BYTES) {
                    buffer.copyFrom(slot);
                    serve(slot, new Incoming(buffer), out);
                } else {
                    serve(slot, head, out);
                }
                if (reading.get() >= MAX_IDLE_WORKERS) {
                    break;
                }
            }
        } finally {
            retire(index);
        }
    }

    private boolean read(MemorySegment vectors) {
        reading.incrementAndGet();
        long result;
        do {
            result = Libc.readVectors(device.descriptor, vectors, 2);
        } while (result < 0 && FuseDevice.isRetryable(result) && !isDraining);
        int readers = reading.decrementAndGet();
        if (result < 0) {
            if (!FuseDevice.isRetryable(result)) {
                unmounted.countDown();
            }
            return false;
        }
        if (readers == 0) {
            addWorker();
        }
        return true;
    }

    private void serve(MemorySegment slot, Incoming in, Outgoing out) {
        int opcode = in.opcode();
        if (!Fuse.needsReply(opcode)) {
            if (opcode == Fuse.INTERRUPT) {
                interrupt(in.u64(0));
            }
            slot.set(ValueLayout.JAVA_INT, 0, 0);
            return;
        }
        int waits = opcode == Fuse.SETLKW ? 1 : 0;
        waitingForLocks.addAndGet(waits);
        try {
            dispatcher.execute(in, out.clear());
            respond(slot, out, 0);
        } catch (ErrnoException e) {
            if (!e.detail().isEmpty() && mayLog()) {
                LOG.warn("Request {} on inode {} failed with {}.", opcode, in.node(), e.getMessage());
            }
            respond(slot, out.clear(), e.errno().number());
        } catch (RuntimeException | Error e) {
            if (mayLog()) {
                LOG.error("Request {} on inode {} failed.", opcode, in.node(), e);
            }
            respond(slot, out.clear(), Errno.EIO.number());
        } finally {
            waitingForLocks.addAndGet(-waits);
        }
    }

    private void respond(MemorySegment slot, Outgoing out, int errno) {
        long unique = new Incoming(slot).unique();
        slot.set(ValueLayout.JAVA_INT, Fuse.OPCODE_AT, RESPONDING);
        out.send(device.descriptor, unique, -errno);
        slot.set(ValueLayout.JAVA_INT, 0, 0);
    }

    private boolean mayLog() {
        boolean isDue = System.nanoTime() - lastLogged >= LOG_INTERVAL.toNanos();
        if (isDue) {
            lastLogged = System.nanoTime();
        }
        return isDue;
    }

    private void interrupt(long unique) {
        synchronized (interrupted) {
            interrupted.put(unique, true, 1);
        }
    }

    private boolean isInterrupted(long unique) {
        synchronized (interrupted) {
            return interrupted.get(unique) != null;
        }
    }
}
