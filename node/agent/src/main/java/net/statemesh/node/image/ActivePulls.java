// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.node.cri.CriChannel;

/** Limits concurrent pulls, so that one project cannot take every slot, and notes which of them overlap. Thread-safe. */
final class ActivePulls {
    static final int MAX_PER_PROJECT = 3;
    private static final int MAX_PER_NODE = 6;
    private static final long CANCEL_CHECK_MILLIS = 1_000;

    private final List<Pull> running = new ArrayList<>();

    final class Pull implements AutoCloseable {
        private final String project;
        private final String reference;
        private volatile boolean hasOverlapped;

        private Pull(String project, String reference) {
            this.project = project;
            this.reference = reference;
        }

        /** Returns whether another repository can have added to the cache since this pull began. */
        boolean hasOverlapped() {
            return hasOverlapped;
        }

        @Override
        public void close() {
            synchronized (ActivePulls.this) {
                running.remove(this);
                ActivePulls.this.notifyAll();
            }
        }
    }

    /** Waits for a slot, unless the current gRPC call is cancelled. */
    synchronized Pull begin(String project, String reference) throws InterruptedException {
        while (!admits(project, reference)) {
            if (CriChannel.isCallerGone()) {
                throw Status.CANCELLED.asRuntimeException();
            }
            wait(CANCEL_CHECK_MILLIS);
        }
        Pull pull = new Pull(project, reference);
        for (Pull other : running) {
            if (!ImageName.of(other.reference).equals(ImageName.of(reference))) {
                other.hasOverlapped = true;
                pull.hasOverlapped = true;
            }
        }
        running.add(pull);
        return pull;
    }

    /** Replicas take turns, so that their image is verified once. */
    synchronized boolean admits(String project, String reference) {
        List<String> own = running.stream()
                .filter(pull -> pull.project.equals(project))
                .map(pull -> pull.reference)
                .toList();
        return running.size() < MAX_PER_NODE && own.size() < MAX_PER_PROJECT && !own.contains(reference);
    }
}
