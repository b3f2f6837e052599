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

    /** Of handshakes that are begun and not finished. The same ClientHello again and again costs its sender nothing. */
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

    /** A connection was ended for a flood of frames. Who comes back for more gets no handshake for a while; one slip costs nothing. */
    public void abused(InetAddress client) {
        waste(client, WASTE_OF_AN_ABUSE);
    }

    private long waste(InetAddress client, int count) {
        return client.isLoopbackAddress() ? 0 : buckets.charge(waste, client, WASTE, count);
    }

    public boolean mayAsk(InetAddress client) {
        return may(questions, client, QUESTIONS);
    }

    private boolean may(long subject, InetAddress client, Rate rate) {
        return client.isLoopbackAddress() || buckets.take(subject, client, rate) == 0;
    }
}
