// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class UsageSamplesTest {
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger started = new AtomicInteger();
    private final Semaphore mayFinish = new Semaphore(0);
    private final UsageSamples samples = new UsageSamples(this::measure, Duration.ZERO, nanos::get);

    @Test
    void slowMeasurementsNeitherPileUpNorDelayAScrape() {
        CompletableFuture<Void> first = samples.current();
        assertThat(List.of(samples.get(), samples.get(), samples.get())).containsOnly("");
        mayFinish.release();
        first.join();

        assertThat(samples.get()).isEqualTo("sample 1");
        assertThat(samples.current()).isSameAs(first);

        nanos.addAndGet(UsageSamples.PAUSE_PER_WORK);
        CompletableFuture<Void> second = samples.current();
        assertThat(samples.get()).isEqualTo("sample 1");
        mayFinish.release();
        second.join();
        assertThat(samples.get()).isEqualTo("sample 2");
    }

    /** Takes one nanosecond. */
    private String measure() {
        mayFinish.acquireUninterruptibly();
        nanos.incrementAndGet();
        return "sample " + started.incrementAndGet();
    }
}
