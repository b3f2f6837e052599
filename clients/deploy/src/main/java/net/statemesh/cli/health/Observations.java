// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import net.statemesh.api.error.StateMeshException;

/** Runs observations in parallel. One that throws or misses the deadline becomes a failing check. */
public final class Observations {
    private record Running(String name, String subject, String remedy, FutureTask<List<Check>> task) {}

    private final List<Running> running = new ArrayList<>();

    public void one(String name, String subject, String remedy, Callable<Check> observation) {
        many(name, subject, remedy, () -> List.of(observation.call()));
    }

    public void many(String name, String subject, String remedy, Callable<List<Check>> observation) {
        FutureTask<List<Check>> task = new FutureTask<>(observation);
        running.add(new Running(name, subject, remedy, task));
        // Virtual threads would share their few carriers with the heartbeats, and a slow disk blocks a carrier.
        Thread.ofPlatform().daemon().name("health-" + name).start(task);
    }

    public List<Check> await(Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        return running.stream()
                .flatMap(each -> result(each, deadlineNanos).stream())
                .toList();
    }

    private static List<Check> result(Running each, long deadlineNanos) {
        String cause = "It did not respond in time.";
        try {
            return each.task().get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            cause = e.getCause() instanceof StateMeshException known
                    ? known.sentence()
                    : "It cannot be checked (" + e.getMessage() + ").";
        } catch (TimeoutException _) {
            each.task().cancel(true);
        } catch (InterruptedException _) {
            each.task().cancel(true);
            Thread.currentThread().interrupt();
        }
        return List.of(Check.failing(each.name(), each.subject(), cause, each.remedy()));
    }
}
