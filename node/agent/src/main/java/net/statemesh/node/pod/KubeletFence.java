// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.CriRuntime;
import net.statemesh.node.cri.wire.PodSandbox;
import net.statemesh.node.stateful.StatefulPods;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Fence} beside an upstream kubelet, which would restart a killed container. This stops the whole sandbox
 * instead, and the network service refuses a new one until the API server confirms that the pod still exists.
 */
public final class KubeletFence implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KubeletFence.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    private final Semaphore losses = new Semaphore(0);
    private final CriChannel channel;
    private final CriRuntime runtime;
    private final Daemon loop;
    private volatile boolean lost;

    public KubeletFence(Path containerdSocket) {
        channel = CriChannel.open(containerdSocket);
        runtime = new CriRuntime(channel);
        loop = Daemon.start("fence", Set.of(StateMeshException.class), this::enforce);
    }

    /** Receives each change of the node's lease, and returns at once. */
    public void lease(boolean held) {
        lost = !held;
        if (!held) {
            losses.release();
        }
    }

    /** The first call also prepares the connection, for which there is no time once the lease is lost. */
    private Duration enforce() throws InterruptedException {
        channel.connectNow();
        List<PodSandbox> sandboxes = runtime.readySandboxesWith(StatefulPods.LABEL);
        if (!lost) {
            losses.acquire();
            losses.drainPermits();
            return Duration.ZERO;
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            sandboxes.forEach(sandbox -> threads.execute(() -> stop(sandbox)));
        }
        return CHECK_INTERVAL;
    }

    private void stop(PodSandbox sandbox) {
        String pod = sandbox.getMetadata().getNamespace() + "/"
                + sandbox.getMetadata().getName();
        try {
            runtime.stopSandbox(sandbox.getId());
            LOG.warn("event=pod-stopped pod={} reason={} message=\"{}\"", pod, Fence.REASON, Fence.MESSAGE);
        } catch (StateMeshException e) {
            LOG.warn("event=pod-not-stopped pod={} problem=\"{}\"", pod, e.sentence());
        }
    }

    @Override
    public void close() {
        loop.close();
        channel.close();
    }
}
