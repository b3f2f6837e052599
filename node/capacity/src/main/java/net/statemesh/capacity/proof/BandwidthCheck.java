// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Measures a prover's upload. It uses parallel connections, because packet loss limits the rate of each. */
final class BandwidthCheck {
    static final long MAX_BITS_PER_SECOND = 256_000_000;

    /** The time for the data, and half a second for the handshake and TCP's slow start. */
    static final Duration LIMIT = Duration.ofMillis(2500);

    private static final int SECONDS_OF_DATA = 2;
    private static final int STREAMS = 16;
    private static final long RATE_PER_BLOCK = (long) Wire.BLOCK_BYTES * Byte.SIZE / SECONDS_OF_DATA;

    private BandwidthCheck() {}

    /** Returns the proved bits per second. Only correct blocks that arrive within the limit count. */
    static long measure(Target target, Duration limit) throws InterruptedException {
        long asked = Math.min(MAX_BITS_PER_SECOND, target.asked().bitsPerSecond());
        long blocks = Math.ceilDiv(asked, RATE_PER_BLOCK * STREAMS);
        AtomicLong received = new AtomicLong();
        Callable<Boolean> stream = () -> receive(target, blocks, received);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Boolean> result :
                    threads.invokeAll(Collections.nCopies(STREAMS, stream), limit.toNanos(), TimeUnit.NANOSECONDS)) {
                if (result.state() == Future.State.FAILED && result.exceptionNow() instanceof RuntimeException own) {
                    throw own;
                }
            }
        }
        return Math.min(asked, received.get() * RATE_PER_BLOCK);
    }

    private static boolean receive(Target target, long blocks, AtomicLong received) throws IOException {
        long seed = ByteBuffer.wrap(ProverPod.newSeed()).getLong();
        SplittableRandom data = new SplittableRandom(seed);
        byte[] expected = new byte[Wire.BLOCK_BYTES];
        try (Wire wire = Wire.connect(target)) {
            wire.out.write(Wire.SEND);
            wire.out.writeLong(seed);
            wire.out.writeLong(blocks);
            wire.out.flush();
            for (long block = 0; block < blocks; block++) {
                data.nextBytes(expected);
                if (!Arrays.equals(expected, wire.read(expected.length))) {
                    return false;
                }
                received.incrementAndGet();
            }
            return true;
        }
    }
}
