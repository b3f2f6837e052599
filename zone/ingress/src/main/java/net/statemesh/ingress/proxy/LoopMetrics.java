// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

/** The counters of one event loop. Other threads read only a {@link #copy} made on that loop. */
public final class LoopMetrics {
    private static final int STATUS_CLASSES = 6;

    final long[] responses = new long[STATUS_CLASSES];
    long requestsRefused;
    long requestMicros;
    long connectFailures;
    long retries;
    long connectionsOpened;
    long connectionsRefused;
    long openConnections;
    long responseBytes;
    long accessLogDropped;

    LoopMetrics copy() {
        return new LoopMetrics().add(this);
    }

    LoopMetrics add(LoopMetrics other) {
        for (int i = 0; i < STATUS_CLASSES; i++) {
            responses[i] += other.responses[i];
        }
        requestsRefused += other.requestsRefused;
        requestMicros += other.requestMicros;
        connectFailures += other.connectFailures;
        retries += other.retries;
        connectionsOpened += other.connectionsOpened;
        connectionsRefused += other.connectionsRefused;
        openConnections += other.openConnections;
        responseBytes += other.responseBytes;
        accessLogDropped += other.accessLogDropped;
        return this;
    }

    void response(int status, long micros, long bytes) {
        responses[Math.min(status / 100, STATUS_CLASSES - 1)]++;
        requestMicros += micros;
        responseBytes += bytes;
    }

    /**
     * Counts the responses whose status begins with this digit, from 0 to 5. Class 5 includes statuses above 599, and
     * class 0 counts requests cancelled before a response, except gRPC calls (499).
     */
    public long responses(int statusClass) {
        return responses[statusClass];
    }

    public long requestsRefused() {
        return requestsRefused;
    }

    public long requestMicros() {
        return requestMicros;
    }

    public long connectFailures() {
        return connectFailures;
    }

    public long retries() {
        return retries;
    }

    public long connectionsOpened() {
        return connectionsOpened;
    }

    public long connectionsRefused() {
        return connectionsRefused;
    }

    public long openConnections() {
        return openConnections;
    }

    public long responseBytes() {
        return responseBytes;
    }

    public long accessLogDropped() {
        return accessLogDropped;
    }

    public static LoopMetrics sum(Iterable<LoopMetrics> copies) {
        LoopMetrics sum = new LoopMetrics();
        copies.forEach(sum::add);
        return sum;
    }
}
