// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

import java.net.InetAddress;

/**
 * Per-client rate limits across all applications. They leave enough for an office behind one address. Loopback is
 * exempt. Thread-safe. Each {@code may} method takes a token.
 */
public final class ClientRates {
    public static final Rate CONNECTIONS = new Rate(400, 2000);
    /** TLS handshakes that the router terminates. This rate costs about 5% of a CPU. */
    public static final Rate HANDSHAKES = new Rate(200, 1000);
    /** DNS queries over UDP. Excess queries are sent to TCP, which a spoofed address cannot use. */
    public static final Rate QUESTIONS = new Rate(500, 2000);

    /** Abandoned handshakes. Replaying a ClientHello costs its sender nothing. */
    private static final Rate WASTE = new Rate(40, 400);

    private static final int WASTE_OF_AN_ABUSE = 200;

    private final Buckets buckets;
    private final long connections;
    private final long handshakes;
    private final long waste;
    private final long questions;

    public ClientRates(Buckets buckets) {
        this.buckets = buckets;
        connections = buckets.subject("connections");
        handshakes = buckets.subject("handshakes");
        waste = buckets.subject("waste");
        questions = buckets.subject("questions");
    }

    public boolean mayConnect(InetAddress client) {
        return may(connections, client, CONNECTIONS);
    }

    public boolean mayShakeHands(InetAddress client) {
        return waste(client, 0) == 0 && may(handshakes, client, HANDSHAKES);
    }

    public void leftHandshake(InetAddress client) {
        waste(client, 1);
    }

    /**
     * Penalizes a connection closed for flooding. A single penalty has no effect, but repeats block handshakes for a
     * while.
     */
    public void abused(InetAddress client) {
        waste(client, WASTE_OF_AN_ABUSE);
    }

    private long waste(InetAddress client, int count) {
        return client.isLoopbackAddress() ? 0 : buckets.charge(waste, client, WASTE, count);
    }

    /** Whether the client has used more than half of a burst, which only exceeding the rate can do. */
    public boolean isFlooding(InetAddress client) {
        return !client.isLoopbackAddress()
                && (isHalfSpent(waste, client, WASTE)
                        || isHalfSpent(handshakes, client, HANDSHAKES)
                        || isHalfSpent(connections, client, CONNECTIONS));
    }

    private boolean isHalfSpent(long subject, InetAddress client, Rate rate) {
        return buckets.charge(subject, client, new Rate(rate.perSecond(), rate.burst() / 2), 0) > 0;
    }

    public boolean mayAsk(InetAddress client) {
        return may(questions, client, QUESTIONS);
    }

    private boolean may(long subject, InetAddress client, Rate rate) {
        return client.isLoopbackAddress() || buckets.take(subject, client, rate) == 0;
    }
}
