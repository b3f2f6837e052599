// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.http;

/** What one client may ask of the server. */
final class HttpLimits {
    /** As in Kubernetes. */
    static final int MAX_BODY_BYTES = 3 << 20;

    static final int MAX_REQUEST_LINE_BYTES = 16 << 10;
    static final int MAX_HEADER_BYTES = 64 << 10;
    static final int MAX_CONNECTIONS = 4096;
    /** Connections from one address: no neighbour takes them all. */
    static final int MAX_CONNECTIONS_PER_ADDRESS = 1024;

    /** Connections of one pod, and of all together: whatever pods do, there is room for nodes and people. */
    static final int MAX_CONNECTIONS_PER_POD = 128;

    static final int MAX_CONNECTIONS_OF_PODS = MAX_CONNECTIONS / 2;

    static final int MAX_STREAMS_PER_CONNECTION = 250;
    /** Requests being worked on, without those that stream. */
    static final int MAX_IN_FLIGHT = 64;
    /** Requests that wait for one of these places; more are refused. */
    static final int MAX_WAITING = 4096;
    /** Bodies held in memory by all requests together. */
    static final int MAX_BODY_BYTES_HELD = 32 << 20;

    /** Of these, by requests that wait for somebody outside; each counts for at least {@link #LEAST_BYTES_ASIDE}, so that 256 can. */
    static final int MAX_BYTES_ASIDE = MAX_BODY_BYTES_HELD / 4;

    static final int LEAST_BYTES_ASIDE = MAX_BYTES_ASIDE / 256;

    static final int REQUEST_TIMEOUT_SECONDS = 60;
    /** How long a client whose request was refused may go on sending it. */
    static final int REFUSED_SECONDS = 5;

    static final int IDLE_CONNECTION_SECONDS = 180;
    /** A connection on which nobody has shown accepted credentials ends after this. */
    static final int UNKNOWN_CLIENT_SECONDS = 30;

    private HttpLimits() {}
}
