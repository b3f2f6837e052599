// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import net.statemesh.contracts.TowerTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One thread that makes proofs and gives way to all other work. It works on while the chain is away. */
final class Prover implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Prover.class);

    /** A tenth of an ordinary thread's share. The lowest priority has a seventieth, with which a busy machine's tower starves and is jailed. */
    private static final int NICENESS = 10;

    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().name("prover").factory());
    private final TowerFolder folder;
    private volatile @Nullable TowerTask wanted;

    Prover(TowerFolder folder) {
        this.folder = folder;
        thread.execute(Prover::giveWay);
    }

    /** Gives up what it was at. */
    Future<byte[]> begin(TowerTask task) {
        wanted = task;
        return thread.submit(new ProofWork(folder, task, () -> task.equals(wanted))::proof);
    }

    /** Java's own priorities mean nothing on Linux, where nice(2) concerns the calling thread alone. */
    @SuppressWarnings("restricted")
    private static void giveWay() {
        try {
            Linker linker = Linker.nativeLinker();
            linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("nice"),
                            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT))
                    .invoke(NICENESS);
        } catch (Throwable e) {
            LOG.warn("event=priority-unchanged cause=\"{}\"", e.toString());
        }
    }

    /** Waits for the checkpoint. */
    @Override
    public void close() {
        wanted = null;
        thread.close();
    }
}
