// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Thread-safe token buckets for all rate limits of a router, in a fixed-size, set-associative table. Each key stores
 * only the time at which its bucket is full again (GCRA). A full set evicts the key with the earliest such time, so a
 * flood from many addresses does not reset clients that are far over their limit.
 */
public final class Buckets {
    private static final int SETS = 1 << 14;
    private static final int WAYS = 8;
    private static final int LOCKS = 64;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long PERIOD_NANOS = LimitSharing.PERIOD.toNanos();
    private static final long MAX_REPORTED_DEBT_NANOS = TimeUnit.DAYS.toNanos(1);
    /** An IPv6 client may own a /56 or a /48. These prefixes get a multiple of the limit of a /64. */
    private static final int OF_A_56 = 4;

    private static final int OF_A_48 = 16;

    private final long[] keys = new long[SETS * WAYS];
    private final long[] fullAtNanos = new long[SETS * WAYS];
    private final List<Object> locks = Stream.generate(Object::new).limit(LOCKS).toList();
    private final InstantSource clock;
    private final long seed;
    private final UnsentUsage ofClients = new UnsentUsage();
    /** Kept apart, so that many clients cannot crowd out the totals. */
    private final UnsentUsage ofTotals = new UnsentUsage();

    private volatile int peers;

    /** The {@code seed} must be secret, so that clients cannot provoke hash collisions, and equal on all peers. */
    public Buckets(InstantSource clock, long seed) {
        this.clock = clock;
        this.seed = seed;
    }

    /** Returns the key that identifies a named limit. */
    public long subject(String name) {
        long key = seed;
        for (int i = 0; i < name.length(); i++) {
            key = mix(key + name.charAt(i));
        }
        return key;
    }

    /** Takes a token from a client's bucket. Returns 0 on success, or the nanoseconds until one is available. */
    public long take(long subject, InetAddress client, Rate rate) {
        return count(subject, client, rate, 1, false);
    }

    /** Takes a token from the bucket that all clients share. */
    public long take(long subject, Rate rate) {
        return count(ofTotals, subject, rate, 1, false);
    }

    /** Charges for traffic already sent, even beyond the burst. Returns the nanoseconds until the debt is repaid. */
    public long charge(long subject, Rate rate, long count) {
        return count(ofTotals, subject, rate, count, true);
    }

    /** Charges one client's bucket. */
    public long charge(long subject, InetAddress client, Rate rate, long count) {
        return count(subject, client, rate, count, true);
    }

    private long count(long subject, InetAddress client, Rate rate, long count, boolean onCredit) {
        ByteBuffer address = ByteBuffer.wrap(client.getAddress());
        if (client instanceof Inet4Address) {
            return count(ofClients, mix(subject + 1) ^ address.getInt(), rate, count, onCredit);
        }
        long network = address.getLong();
        long wait = count(ofClients, mix(subject + 2) ^ network, rate, count, onCredit);
        wait = wait > 0
                ? wait
                : count(ofClients, mix(subject + 3) ^ (network >>> Byte.SIZE), rate.times(OF_A_56), count, onCredit);
        return wait > 0
                ? wait
                : count(ofClients, mix(subject + 4) ^ (network >>> Short.SIZE), rate.times(OF_A_48), count, onCredit);
    }

    private long count(UnsentUsage unsent, long subject, Rate rate, long count, boolean onCredit) {
        long key = mix(subject);
        int set = (int) key & (SETS - 1);
        long now = clock.millis() * NANOS_PER_MILLI;
        // Round as a single token does, so that the burst has exactly its size.
        long burstNanos = onCredit ? rate.nanosFor(rate.burst()) : rate.nanosFor(1) * rate.burst();
        int others = rate.zoneWide() ? peers : 0;
        // Each peer may spend the same tokens before it hears from the others. That debt must be repaid.
        long overdraft = others * (burstNanos + 2 * PERIOD_NANOS);
        // The debt exceeds this only if the clock was set back or the limit was raised.
        long most = burstNanos + overdraft + (onCredit ? TimeUnit.MINUTES.toNanos(1) : 0);
        long wait;
        long spent;
        synchronized (locks.get(set % LOCKS)) {
            int slot = slot(set, key);
            long owed = Math.clamp(fullAtNanos[slot] - now, 0, most);
            wait = Math.max(0, owed + rate.nanosFor(count) - burstNanos);
            spent = wait == 0 || onCredit ? rate.nanosFor(count) : 0;
            fullAtNanos[slot] = owed + spent == 0 ? 0 : now + owed + spent;
        }
        if (others > 0 && spent > 0) {
            unsent.add(key, spent);
        }
        return wait;
    }

    /** Sets the number of other routers. Without any, no usage is recorded. */
    void setPeers(int count) {
        peers = count;
    }

    /** Returns this router's usage of zone-wide limits since the previous call. */
    List<BucketUsage> takeUsage() {
        return Stream.concat(ofTotals.take().stream(), ofClients.take().stream())
                .toList();
    }

    /** Charges a peer's usage as of the start of its period, so that the delay does not count against the client. */
    void addUsage(BucketUsage usage) {
        int set = (int) usage.key() & (SETS - 1);
        long start = clock.millis() * NANOS_PER_MILLI - PERIOD_NANOS;
        synchronized (locks.get(set % LOCKS)) {
            int slot = slot(set, usage.key());
            long owed = Math.max(0, fullAtNanos[slot] - start);
            fullAtNanos[slot] =
                    start + owed + Math.clamp(usage.nanos(), 0, Math.max(0, MAX_REPORTED_DEBT_NANOS - owed));
        }
    }

    private int slot(int set, long key) {
        int fullest = set * WAYS;
        for (int slot = set * WAYS; slot < (set + 1) * WAYS; slot++) {
            if (keys[slot] == key) {
                return slot;
            }
            fullest = fullAtNanos[slot] < fullAtNanos[fullest] ? slot : fullest;
        }
        keys[fullest] = key;
        fullAtNanos[fullest] = 0;
        return fullest;
    }

    /** The finaliser of SplitMix64. */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
