// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.validator.core.BlockListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies subscribers on its own thread, so that the node never waits for them. A long backlog loses notifications.
 * Any thread may call it.
 */
final class Announcer implements BlockListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Announcer.class);
    /**
     * Above this backlog, transaction notifications are dropped so that a burst cannot displace blocks. Above twice as
     * many, the oldest entry is dropped.
     */
    static final int MAX_WAITING = 10_000;

    private sealed interface News {
        record NewBlock(ExecutedBlock block) implements News {}

        record NewTransaction(SignedTransaction transaction) implements News {}
    }

    private final LinkedBlockingQueue<News> waiting = new LinkedBlockingQueue<>();
    private final Set<Subscriptions> subscribers = Collections.newSetFromMap(new ConcurrentHashMap<>());
    /** The subscription budget that all connections share. */
    final Budget interests = new Budget(Subscriptions.MAX_INTERESTS);

    private final Thread thread = Thread.ofVirtual().name("rpc-announcer").unstarted(this::run);

    Announcer() {
        thread.start();
    }

    void add(Subscriptions subscriber) {
        subscribers.add(subscriber);
    }

    void remove(Subscriptions subscriber) {
        subscribers.remove(subscriber);
        subscriber.close();
    }

    @Override
    public void appended(ExecutedBlock block) {
        put(new News.NewBlock(block));
    }

    @Override
    public void skipped(List<ExecutedBlock.Skipped> transactions) {
        // There is no subscription for skipped transactions.
    }

    void pending(SignedTransaction transaction) {
        if (waiting.size() < MAX_WAITING) {
            put(new News.NewTransaction(transaction));
        }
    }

    private void put(News notification) {
        if (!subscribers.isEmpty()) {
            waiting.add(notification);
            if (waiting.size() > 2 * MAX_WAITING) {
                waiting.poll();
            }
        }
    }

    private void run() {
        try {
            while (true) {
                List<News> all = new ArrayList<>(List.of(waiting.take()));
                waiting.drainTo(all);
                for (News notification : all) {
                    try {
                        deliver(notification);
                    } catch (RuntimeException e) {
                        LOG.error("event=announcement-failed", e);
                    }
                }
            }
        } catch (InterruptedException e) {
            LOG.trace("event=announcer-ended", e);
        }
    }

    private void deliver(News notification) {
        switch (notification) {
            case News.NewBlock(ExecutedBlock block) -> subscribers.forEach(each -> each.appended(block));
            case News.NewTransaction(SignedTransaction transaction) ->
                subscribers.forEach(each -> each.pending(List.of(transaction)));
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
