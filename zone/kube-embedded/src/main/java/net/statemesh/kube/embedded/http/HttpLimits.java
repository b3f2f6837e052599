// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.http;

/** The resource limits of the HTTP server. */
final class HttpLimits {
    /** As in Kubernetes. */
    static final int MAX_BODY_BYTES = 3 << 20;

    static final int MAX_REQUEST_LINE_BYTES = 16 << 10;
    static final int MAX_HEADER_BYTES = 64 << 10;
    static final int MAX_CONNECTIONS = 4096;
    /** Prevents one client from taking all connections. */
    static final int MAX_CONNECTIONS_PER_ADDRESS = 1024;

    /** The limits per pod and for all pods leave connections for nodes and users. */
    static final int MAX_CONNECTIONS_PER_POD = 128;

    static final int MAX_CONNECTIONS_OF_PODS = MAX_CONNECTIONS / 2;

    static final int MAX_STREAMS_PER_CONNECTION = 250;
    /** Requests being processed, excluding open streams. */
    static final int MAX_IN_FLIGHT = 64;
    /** Requests queued for an in-flight slot. Further ones get 429. */
    static final int MAX_WAITING = 4096;

    static final int MAX_BODY_BYTES_HELD = 32 << 20;

    /**
     * The share for requests that wait for webhooks. Each counts as at least {@link #LEAST_BYTES_ASIDE}, so at most 256
     * can wait.
     */
    static final int MAX_BYTES_ASIDE = MAX_BODY_BYTES_HELD / 4;

    static final int LEAST_BYTES_ASIDE = MAX_BYTES_ASIDE / 256;

    /** Limits receiving a request's body and sending a large response, but not the processing between them. */
    static final int REQUEST_TIMEOUT_SECONDS = 60;
    /** How long a client may keep sending a rejected request. */
    static final int REFUSED_SECONDS = 5;

    static final int IDLE_CONNECTION_SECONDS = 180;
    /** A connection is closed if it has not authenticated by then. */
    static final int UNKNOWN_CLIENT_SECONDS = 30;

    private HttpLimits() {}
}
