// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.http;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Limits how many requests do one kind of work at the same time. */
public final class Permits {
    private static final long MAX_WAIT_SECONDS = 10;

    private final Semaphore free;
    private final String work;

    /** @param work a plural noun for the error message */
    public Permits(int count, String work) {
        this.free = new Semaphore(count, true);
        this.work = work;
    }

    public <T> T call(Supplier<T> task) {
        try {
            if (free.tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
                try {
                    return task.get();
                } finally {
                    free.release();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw ConsoleErrors.busy("The console is busy with other " + work + ".");
    }

    public void run(Runnable task) {
        var _ = call(() -> {
            task.run();
            return true;
        });
    }
}
