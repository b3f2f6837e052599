// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import net.statemesh.files.fuse.KernelCache;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Fact;

/**
 * Passes the changes of other mounts on to the kernel, and then acknowledges them.
 *
 * <p>Dropping a name needs the directory's lock in the kernel. A local operation may hold it while it waits for the
 * other mount's acknowledgement, which waits for ours in the same way. The acknowledgement therefore waits only
 * briefly. Until the name is dropped, opening the inode that it referred to fails with ESTALE, which makes the kernel
 * look the name up again.
 */
final class Invalidator implements AutoCloseable {
    private static final Duration NAME_WAIT = Duration.ofMillis(50);
    private static final int THREADS = 4;

    private final KernelCache kernel;
    private final ExecutorService acknowledger = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("files-acknowledge").daemon().factory());
    private final ExecutorService blocking = Executors.newFixedThreadPool(
            THREADS, Thread.ofPlatform().name("files-invalidate-", 0).daemon().factory());

    /** The names that the kernel may still have, by the inode that they referred to. */
    private final Map<Long, Fact.Named> staleNames = new ConcurrentHashMap<>();

    private final Set<Long> stalePages = ConcurrentHashMap.newKeySet();

    Invalidator(KernelCache kernel) {
        this.kernel = kernel;
    }

    void apply(List<Fact> facts, Runnable acknowledge) {
        acknowledger.execute(() -> {
            List<CompletableFuture<?>> drops = new ArrayList<>();
            for (Fact fact : facts) {
                if (fact instanceof Fact.Attributes attributes) {
                    kernel.dropAttributes(attributes.inode().id());
                } else if (fact instanceof Fact.Named named && named.previous() != 0) {
                    // The kernel is never told that a name is absent, so a new name needs no notification.
                    staleNames.put(named.previous(), named);
                    drops.add(CompletableFuture.runAsync(() -> dropName(named), blocking));
                }
            }
            CompletableFuture.allOf(drops.toArray(CompletableFuture[]::new))
                    .completeOnTimeout(null, NAME_WAIT.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
            acknowledge.run();
        });
    }

    private void dropName(Fact.Named named) {
        kernel.dropName(named.parent(), named.entry().name());
        staleNames.remove(named.previous(), named);
    }

    /** Throws ESTALE if the kernel may have reached the inode by an outdated name. */
    void requireCurrentName(long inode) {
        if (staleNames.containsKey(inode)) {
            throw Errno.ESTALE.exception();
        }
    }

    /** Lets an inode open again, because a current name has just reached it. */
    void onLookup(long inode) {
        staleNames.remove(inode);
    }

    /** Drops the kernel's attributes and pages of a file in the background. */
    void dropPagesSoon(long inode) {
        if (stalePages.add(inode)) {
            blocking.execute(() -> {
                stalePages.remove(inode);
                kernel.dropPages(inode);
            });
        }
    }

    void dropAttributes(long inode) {
        kernel.dropAttributes(inode);
    }

    void dropPages(long inode) {
        kernel.dropPages(inode);
    }

    @Override
    public void close() {
        acknowledger.shutdownNow();
        blocking.shutdownNow();
    }
}
