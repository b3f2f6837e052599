// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

import java.net.InetAddress;

/** What one client may begin at a router, whichever applications it wants. An office behind one address stays below it; the machine itself is free. */
public final class ClientRates {
    public static final Rate CONNECTIONS = new Rate(400, 2000);
    /** Those that the router ends. One address can have a twentieth of a processor with them. */
    public static final Rate HANDSHAKES = new Rate(200, 1000);
    /** Of DNS over UDP. More are told to ask over TCP, which no forged address can. */
    public static final Rate QUESTIONS = new Rate(500, 2000);

    private static final int HANDSHAKES_AN_ABUSE = 500;

    private final Buckets buckets;
    private final long connections;
    private final long handshakes;
    private final long questions;

    public ClientRates(Buckets buckets) {
        this.buckets = buckets;
        connections = buckets.subject("connections");
        handshakes = buckets.subject("handshakes");
        questions = buckets.subject("questions");
    }

    public boolean mayConnect(InetAddress client) {
        return may(connections, client, CONNECTIONS);
    }

    public boolean mayShakeHands(InetAddress client) {
        return may(handshakes, client, HANDSHAKES);
    }

    /** A connection was ended for a flood of frames. Who comes back for more soon has no handshakes left; one slip costs nothing. */
    public void abused(InetAddress client) {
        int taken = 0;
        while (taken < HANDSHAKES_AN_ABUSE && mayShakeHands(client)) {
            taken++;
        }
    }

    public boolean mayAsk(InetAddress client) {
        return may(questions, client, QUESTIONS);
    }

    private boolean may(long subject, InetAddress client, Rate rate) {
        return client.isLoopbackAddress() || buckets.take(subject, client, rate) == 0;
    }
}
