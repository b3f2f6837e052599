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

/** Tells subscribers what is new, on a thread of its own: the node never waits for them. */
final class Announcer implements BlockListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Announcer.class);
    /** Beyond it there is no news of transactions, so that a burst of them costs no block; beyond twice as much the oldest news is dropped. */
    static final int MAX_WAITING = 10_000;

    /** A block or a transaction. */
    private sealed interface News {
        record NewBlock(ExecutedBlock block) implements News {}

        record NewTransaction(SignedTransaction transaction) implements News {}
    }

    private final LinkedBlockingQueue<News> waiting = new LinkedBlockingQueue<>();
    private final Set<Subscriptions> subscribers = Collections.newSetFromMap(new ConcurrentHashMap<>());
    /** What all connections may subscribe to. */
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
        // nobody subscribes to that
    }

    void pending(SignedTransaction transaction) {
        if (waiting.size() < MAX_WAITING) {
            put(new News.NewTransaction(transaction));
        }
    }

    private void put(News news) {
        if (!subscribers.isEmpty()) {
            waiting.add(news);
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
                for (News news : all) {
                    try {
                        tell(news);
                    } catch (RuntimeException e) {
                        LOG.error("event=announcement-failed", e);
                    }
                }
            }
        } catch (InterruptedException e) {
            LOG.trace("event=announcer-ended", e);
        }
    }

    private void tell(News news) {
        switch (news) {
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
