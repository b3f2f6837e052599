// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProblemsTest {
    @Test
    void aLoopThatHangsIsNotHealthy() {
        AtomicLong now = new AtomicLong();
        Problems problems = new Problems(now::get);
        problems.report("watcher-1", Optional.empty());
        assertThat(problems.current()).isEmpty();

        now.set(TimeUnit.MINUTES.toNanos(4));
        problems.report("watcher-2", Optional.empty());
        assertThat(problems.current()).singleElement().asString().contains("watcher-1");
    }
}
