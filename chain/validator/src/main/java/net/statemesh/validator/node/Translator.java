// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import net.statemesh.evm.Training;
import net.statemesh.evm.interpreter.CodeCache;

/**
 * Compiles hot contracts to JVM bytecode on a background thread. If its short queue is full, a contract is dropped, and
 * is submitted again if it stays hot.
 */
final class Translator implements AutoCloseable {
    private static final int MOST_WAITING = 16;

    private final AtomicBoolean isTrained = new AtomicBoolean();
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MOST_WAITING),
            Translator::thread,
            new ThreadPoolExecutor.DiscardPolicy());

    @SuppressWarnings("ThreadPriorityCheck") // Compilation must not take CPU time from transactions.
    private static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "chain-translator");
        thread.setPriority(Thread.MIN_PRIORITY);
        thread.setDaemon(true);
        return thread;
    }

    CodeCache codes(long capacityBytes) {
        return new CodeCache(capacityBytes, this::translate);
    }

    /**
     * Queues a compilation. The first one also queues {@link Training}, which shows the JIT compiler all instructions
     * of the interpreter without slowing the start.
     */
    private void translate(Runnable translation) {
        thread.execute(translation);
        if (!isTrained.getAndSet(true)) {
            thread.execute(Training::run);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
