// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.ublk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.machine.Parts;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.syscall.SystemCall;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches and completes the requests of a ublk device. The kernel requires the same thread for both. Other threads call
 * {@link #failAll} and {@link #close}. The device is larger than the volume, so changes are range-checked here.
 */
public final class UblkQueue implements AutoCloseable {
    static final int DEPTH = 32;
    static final int MAX_REQUEST_BYTES = 1 << 20;
    static final int SECTOR_BYTES = 512;

    private static final Logger LOG = LoggerFactory.getLogger(UblkQueue.class);
    private static final int FETCH = 0xC010_7520;
    private static final int COMMIT_AND_FETCH = 0xC010_7521;
    private static final long DESCRIPTION_BYTES = 24;
    private static final int WAKEUP_TAG = DEPTH;
    private static final int READ = 0;
    private static final int WRITE = 1;
    private static final int DISCARD = 3;
    private static final int WRITE_ZEROES = 5;
    private static final int EIO = 5;
    private static final MemorySegment ONE = Arena.global().allocateFrom(ValueLayout.JAVA_LONG, 1);

    private final AttachedVolume volume;
    private final Thread thread;
    private final Queue<Runnable> answers = new ConcurrentLinkedQueue<>();
    private final Parts wakeupResources = new Parts();
    private final int wakeupFd;
    private volatile boolean fails;
    private volatile boolean isClosed;

    UblkQueue(int number, AttachedVolume volume) throws IOException {
        this.volume = volume;
        wakeupFd = SystemCall.EVENTFD2.descriptor(wakeupResources, 0, SystemCall.CLOSE_ON_EXEC);
        CompletableFuture<Optional<IOException>> opened = new CompletableFuture<>();
        thread = Thread.ofPlatform().daemon().name("ublk " + number).start(() -> {
            try (Parts parts = new Parts()) {
                Slots slots = new Slots(parts, number);
                opened.complete(Optional.empty());
                slots.serve();
            } catch (IOException | RuntimeException e) {
                LOG.error("event=ublk-failed number={}", number, e);
                opened.complete(Optional.of(new IOException(e.getMessage(), e)));
            }
        });
        Optional<IOException> failure = opened.join();
        if (failure.isPresent()) {
            wakeupResources.close();
            throw failure.get();
        }
    }

    /** Fails all pending and future requests. */
    public void failAll() {
        fails = true;
        wake(false);
    }

    private synchronized void wake(boolean toClose) {
        if (!isClosed) {
            isClosed = toClose;
            try {
                SystemCall.WRITE.call(wakeupFd, ONE.address(), ONE.byteSize());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Leaves requests in flight incomplete. The kernel reissues them to the next server. */
    @Override
    public void close() {
        wake(true);
        try {
            thread.join();
            wakeupResources.close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** The queue thread's state: a request descriptor and a buffer for each tag. */
    private final class Slots {
        private final int device;
        private final MemorySegment descriptions;
        private final MemorySegment buffers;
        private final Ring ring;
        private final BitSet inFlight = new BitSet();

        Slots(Parts parts, int number) throws IOException {
            device = SystemCall.open(parts, "/dev/ublkc" + number);
            descriptions = SystemCall.map(parts, device, 0, DEPTH * DESCRIPTION_BYTES, SystemCall.READABLE);
            buffers = SystemCall.map(parts, -1, 0, (DEPTH + 1L) * MAX_REQUEST_BYTES, SystemCall.READABLE_AND_WRITABLE);
            ring = new Ring(parts, 2 * DEPTH);
        }

        void serve() throws IOException {
            IntStream.range(0, DEPTH).forEach(tag -> submit(FETCH, tag, 0));
            awaitWakeup();
            while (!isClosed) {
                for (Ring.Completion each : ring.await()) {
                    if (each.tag() == WAKEUP_TAG) {
                        awaitWakeup();
                    } else if (each.result() == 0) { // otherwise the device has stopped
                        begin(each.tag());
                    }
                }
                if (fails) {
                    inFlight.stream().forEach(tag -> submit(COMMIT_AND_FETCH, tag, -EIO));
                    inFlight.clear();
                } else {
                    Stream.generate(answers::poll).takeWhile(Objects::nonNull).forEach(Runnable::run);
                }
            }
        }

        private void awaitWakeup() {
            ring.read(WAKEUP_TAG, wakeupFd, buffer(WAKEUP_TAG).asSlice(0, Long.BYTES));
        }

        @SuppressWarnings("FutureReturnValueIgnored") // the callback completes the request
        private void begin(int tag) {
            inFlight.set(tag);
            if (fails || isClosed) {
                return;
            }
            ByteBuffer description = Ring.fields(descriptions.asSlice(tag * DESCRIPTION_BYTES, DESCRIPTION_BYTES));
            int operation = description.getInt() & 0xff;
            int length = description.getInt() * SECTOR_BYTES;
            long offset = description.getLong() * SECTOR_BYTES;
            byte[] payload =
                    buffer(tag).asSlice(0, operation == WRITE ? length : 0).toArray(ValueLayout.JAVA_BYTE);
            CompletableFuture.completedFuture(payload)
                    .thenComposeAsync(bytes -> perform(operation, offset, length, bytes), volume.loop())
                    .whenComplete((value, failure) -> {
                        answers.add(() -> answer(tag, value, failure == null ? length : -EIO));
                        wake(false);
                    });
        }

        private void answer(int tag, @Nullable Object value, int result) {
            if (value instanceof byte[] read) {
                buffer(tag).copyFrom(MemorySegment.ofArray(read));
            }
            inFlight.clear(tag);
            submit(COMMIT_AND_FETCH, tag, result);
        }

        private void submit(int command, int tag, int result) {
            ring.command(tag, device, command)
                    .putShort((short) 0)
                    .putShort((short) tag)
                    .putInt(result)
                    .putLong(buffer(tag).address());
        }

        private MemorySegment buffer(int tag) {
            return buffers.asSlice((long) tag * MAX_REQUEST_BYTES, MAX_REQUEST_BYTES);
        }
    }

    private CompletableFuture<?> perform(int operation, long offset, int length, byte[] payload) {
        if (operation != READ && offset > volume.sizeBytes() - length) {
            throw new IllegalArgumentException("byte " + offset + " is beyond the volume");
        }
        return switch (operation) {
            case READ -> volume.read(offset, length);
            case WRITE -> volume.write(offset, payload);
            case DISCARD -> volume.trim(offset, length);
            case WRITE_ZEROES -> volume.zero(offset, length);
            default -> throw new IllegalArgumentException("the device has not offered operation " + operation);
        };
    }
}
