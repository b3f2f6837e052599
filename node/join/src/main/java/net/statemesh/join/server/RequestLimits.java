// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.server;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import net.statemesh.join.EnrollmentErrors;

/** A token bucket for each sender of enrollment requests. */
final class RequestLimits {
    /** A join takes two requests, so 50 machines behind one NAT can join at once. */
    static final int BURST = 100;

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_SENDERS = 16_384;
    private static final int IPV6_PREFIX_BYTES = 8;

    /** When each bucket is full again, with the least recently used first. */
    private final SequencedMap<String, Instant> fullAt = new LinkedHashMap<>();

    /** One IPv6 host can use all addresses of its /64. */
    static String network(InetAddress source) {
        return source instanceof Inet4Address
                ? source.getHostAddress()
                : HexFormat.of()
                                .formatHex(source.getAddress(), 0, IPV6_PREFIX_BYTES)
                                .replaceAll("....", "$0:") + ":/64";
    }

    synchronized void take(String sender, Instant now) {
        Instant before = fullAt.getOrDefault(sender, now);
        Instant after = (before.isAfter(now) ? before : now).plus(INTERVAL);
        Instant empty = now.plus(INTERVAL.multipliedBy(BURST));
        boolean exceeded = after.isAfter(empty);
        // A clock that was set back must not lengthen the wait.
        fullAt.putLast(sender, !exceeded ? after : before.isAfter(empty) ? empty : before);
        if (fullAt.size() > MAX_SENDERS) {
            fullAt.pollFirstEntry();
        }
        if (exceeded) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.TOO_MANY_REQUESTS,
                    sender + " has sent too many enrollment requests; " + BURST
                            + " at once and then one per second are accepted.",
                    "wait a minute, then run the command again");
        }
    }
}
