// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import io.grpc.Status;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import net.statemesh.node.cri.wire.PullImageResponse;

/**
 * Cancels a pull before the kubelet has to evict pods for it. A manifest does not state the unpacked size of a layer,
 * so the disk is measured during the pull.
 */
record PullWatcher(DiskHeadroom.Source disk) {
    private static final long INTERVAL_MILLIS = 100;
    private static final int INTERVALS_PER_CHECK = 20;

    /** A further, more expensive check, which throws to cancel the pull. */
    @FunctionalInterface
    interface Check {
        void run() throws IOException;
    }

    PullImageResponse await(Future<PullImageResponse> pull, Check check)
            throws IOException, ExecutionException, InterruptedException {
        try {
            DiskHeadroom largest = disk.measure();
            for (long interval = 1; ; interval++) {
                try {
                    return pull.get(INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException _) {
                    DiskHeadroom current = disk.measure();
                    largest = largest.max(current);
                    current.shortageSince(largest).ifPresent(PullWatcher::refuse);
                    if (interval % INTERVALS_PER_CHECK == 0) {
                        check.run();
                    }
                }
            }
        } finally {
            pull.cancel(true);
        }
    }

    private static void refuse(String shortage) {
        throw Status.RESOURCE_EXHAUSTED
                .withDescription(
                        "the pull was stopped, because the node's disk has " + shortage
                                + " left above its reserve. Use a smaller image, or ask the zone administrator for a node with more free space.")
                .asRuntimeException();
    }
}
