// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import net.statemesh.machine.SystemProgram.Result;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SystemProgramTest {
    private static final int MIB = 1 << 20;

    /** Long enough for a shell to start and write its first line on a busy machine. */
    private static final Duration LIMIT = Duration.ofSeconds(4);

    @Test
    void tellsOutputErrorsAndExitCode() throws Exception {
        Result result = shell("echo out; echo why >&2; exit 3").run();
        assertThat(result).isEqualTo(new Result(3, false, "out\nwhy\n", ""));
        assertThat(result.succeeded()).isFalse();
    }

    @Test
    void errorsMayBeApart() throws Exception {
        Result result = SystemProgram.of(new ProcessBuilder("sh", "-c", "echo out; echo why >&2"))
                .run();
        assertThat(result).isEqualTo(new Result(0, false, "out\n", "why\n"));
    }

    @Test
    void whoWritesALotIsHeardToTheEnd() throws Exception {
        Result result =
                shell("head -c 20000000 /dev/zero; echo; echo last >&2").keep(5).run();
        assertThat(result).isEqualTo(new Result(0, false, "last\n", ""));
        assertThat(shell("head -c 20000000 /dev/zero").run().output()).hasSize(MIB);
    }

    @Test
    void inputIsReadToItsEnd() throws Exception {
        String text = "é".repeat(MIB);
        assertThat(SystemProgram.of(List.of("wc", "-c"))
                        .input(text)
                        .run()
                        .output()
                        .strip())
                .isEqualTo(Integer.toString(2 * MIB));
        assertThat(SystemProgram.of(List.of("cat")).run().output()).isEmpty();
    }

    @Test
    void inputMayBeIgnored() throws Exception {
        assertThat(shell("exit 0").input("x".repeat(MIB)).run().succeeded()).isTrue();
    }

    @Test
    @Tag("slow")
    void whoRunsTooLongIsKilledWithAllThatItStarted() throws Exception {
        Result result = shell("sleep 600 & echo $!; wait").limit(LIMIT).run();
        assertThat(result.late()).isTrue();
        assertThat(result.succeeded()).isFalse();
        long child = Long.parseLong(result.output().strip());
        // one that nobody has waited for yet has no command any more
        await().until(() ->
                ProcessHandle.of(child).flatMap(left -> left.info().command()).isEmpty());
    }

    @Test
    @Tag("slow")
    void whoTalksForeverIsKilled() throws Exception {
        Result result = shell("exec yes").limit(LIMIT).keep(4).run();
        assertThat(result.late()).isTrue();
        assertThat(result.output()).hasSize(4);
    }

    @Test
    void whoStaysInTheBackgroundIsNotWaitedFor() throws Exception {
        Result result = shell("sleep 600 & echo $!").run();
        ProcessHandle left =
                ProcessHandle.of(Long.parseLong(result.output().strip())).orElseThrow();
        try {
            assertThat(result.succeeded()).isTrue();
            assertThat(left.isAlive()).isTrue();
        } finally {
            left.destroyForcibly();
        }
    }

    @Test
    void missingProgramIsNamed() {
        assertThatThrownBy(() -> SystemProgram.of(List.of("no-such-program")).run())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no-such-program");
    }

    @Test
    void interruptKillsIt() throws Exception {
        CountDownLatch killed = new CountDownLatch(1);
        Thread caller = Thread.ofPlatform().start(() -> {
            try {
                Thread.currentThread().interrupt();
                shell("sleep 600").run();
            } catch (InterruptedException e) {
                killed.countDown();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        caller.join();
        assertThat(killed.getCount()).isZero();
    }

    /** Informers call back on the common pool, which has one worker where there are two processors. */
    @Test
    void needsNoThreadOfTheCommonPool() throws Exception {
        CountDownLatch ended = new CountDownLatch(1);
        int workers = ForkJoinPool.getCommonPoolParallelism();
        CountDownLatch blocked = new CountDownLatch(workers);
        try {
            for (int i = 0; i < workers; i++) {
                ForkJoinPool.commonPool().execute(() -> {
                    blocked.countDown();
                    awaitQuietly(ended);
                });
            }
            blocked.await();
            assertThat(shell("exit 0").run().succeeded()).isTrue();
        } finally {
            ended.countDown();
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static SystemProgram shell(String script) {
        return SystemProgram.of(List.of("sh", "-c", script));
    }
}
