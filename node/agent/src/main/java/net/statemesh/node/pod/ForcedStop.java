// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.CriRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Kills the containers of sandboxes beside an upstream kubelet. */
public final class ForcedStop {
    private static final Logger LOG = LoggerFactory.getLogger(ForcedStop.class);

    private ForcedStop() {}

    public static void of(List<String> sandboxIds, Path containerdSocket) {
        try (CriChannel channel = CriChannel.open(containerdSocket);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CriRuntime runtime = new CriRuntime(channel);
            sandboxIds.forEach(id -> threads.execute(() -> stop(runtime, id)));
        }
    }

    private static void stop(CriRuntime runtime, String id) {
        try {
            runtime.stopSandbox(id);
            LOG.info("event=overdue-pod-stopped sandbox={}", id);
        } catch (StateMeshException e) {
            LOG.warn("event=pod-not-stopped sandbox={} problem=\"{}\"", id, e.sentence());
        }
    }
}
