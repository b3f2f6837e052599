// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;

/** Penalty points and temporary bans. They apply to the node ID and, because a new ID costs nothing, to a public host too. Any thread may call. */
final class PeerScores {
    static final int MALFORMED_MESSAGE = 40;
    static final int INVALID_EVENT = 10;
    static final Duration BAN = Duration.ofMinutes(10);
    /** The least recently used entry is dropped beyond this number. */
    static final int MAX_ENTRIES = 4_096;

    private static final int BAN_POINTS = 100;
    /** The time in which one point expires. */
    private static final long POINT_MILLIS = 6_000;

    private record Score(long clearAtMillis, long bannedUntilMillis) {}

    private final LinkedHashMap<String, Score> scores = new LinkedHashMap<>(16, 0.75f, true);

    synchronized void penalize(String id, Origin origin, int points, long nowMillis) {
        for (String key : keys(id, origin)) {
            Score before = scores.getOrDefault(key, new Score(nowMillis, nowMillis));
            long clearAtMillis = Math.max(before.clearAtMillis, nowMillis) + points * POINT_MILLIS;
            boolean isBanned = clearAtMillis - nowMillis >= BAN_POINTS * POINT_MILLIS;
            scores.put(
                    key,
                    isBanned
                            ? new Score(nowMillis, nowMillis + BAN.toMillis())
                            : new Score(clearAtMillis, before.bannedUntilMillis));
            if (scores.size() > MAX_ENTRIES) {
                scores.pollFirstEntry();
            }
        }
    }

    synchronized boolean isBanned(String id, Origin origin, long nowMillis) {
        return keys(id, origin).stream()
                .map(scores::get)
                .anyMatch(score -> score != null && nowMillis < score.bannedUntilMillis);
    }

    private static List<String> keys(String id, Origin origin) {
        return origin.isPublic() ? List.of(id, origin.host()) : List.of(id);
    }
}
