// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.ValueLayout;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import net.statemesh.contracts.TowerRules;
import net.statemesh.contracts.TowerTask;
import net.statemesh.machine.CLibrary;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes proofs on one thread, which keeps working while the chain is unreachable. The first long proof lowers its
 * priority permanently. Only one thread may call {@link #begin}.
 */
final class Prover implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Prover.class);

    /**
     * Gives a tenth of the CPU share of the process's other threads. The lowest priority would get a busy machine's
     * tower jailed. It would also delay heartbeats, because every safepoint waits until this thread gets a CPU.
     */
    private static final int NICENESS = 10;

    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().name("prover").factory());
    private final TowerFolder folder;
    private volatile @Nullable TowerTask wanted;
    private boolean isLowPriority;

    /** Only the prover's thread uses it. */
    private @Nullable CpuYield cpuYield;

    Prover(TowerFolder folder) {
        this.folder = folder;
    }

    /** Starts a proof and cancels work on any other task. */
    Future<byte[]> begin(TowerTask task) {
        wanted = task;
        if (!isLowPriority && task.statement().squarings() > TowerRules.MAX_SHORT_PROOF_SQUARINGS) {
            isLowPriority = true;
            thread.execute(this::lowerPriority);
        }
        return thread.submit(new ProofWork(folder, task, () -> continues(task))::proof);
    }

    private boolean continues(TowerTask task) {
        if (cpuYield != null && task.equals(wanted)) {
            cpuYield.pause();
        }
        return task.equals(wanted) && !thread.isShutdown();
    }

    /** Calls nice(2), which on Linux affects only the calling thread. Java's thread priorities have no effect there. */
    private void lowerPriority() {
        try {
            int niceness =
                    (int) CLibrary.function("nice", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT))
                            .invoke(NICENESS);
            // A process with a raised priority also sends heartbeats, and its cgroup does not yield to customers.
            cpuYield = niceness < NICENESS ? new CpuYield() : null;
        } catch (Throwable e) {
            LOG.warn("event=priority-unchanged cause=\"{}\"", e.toString());
        }
    }

    /** Cancels the work and waits until its checkpoint is saved. */
    @Override
    public void close() {
        wanted = null;
        thread.close();
    }
}
