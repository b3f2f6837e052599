// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encodes usage reports, and accepts each authentic one at most once. The header has a version, the sender's random ID,
 * a sequence number and the time. The body is encrypted, because bucket keys would reveal the seed of their hash. Its
 * AES-GCM key is the HMAC of the header, so no key is used twice.
 */
final class UsageDatagrams {
    /** Keeps a datagram below the smallest MTU of the mesh. */
    static final int MAX_ENTRIES = 64;

    static final long MAX_SKEW_MILLIS = 30_000;
    private static final long SILENCE_MILLIS = 5000;
    private static final int MAX_SENDERS = 1024;
    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = 1 + 3 * Long.BYTES;
    private static final int ENTRY_BYTES = 2 * Long.BYTES;
    private static final int TAG_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    static final int MAX_BYTES = HEADER_BYTES + MAX_ENTRIES * ENTRY_BYTES + TAG_BYTES;

    private record Heard(long sequence, long atMillis) {}

    private final byte[] secret;
    private final long id;
    private final Map<Long, Heard> senders = new HashMap<>();
    private long nextSequence;

    UsageDatagrams(byte[] secret, long id) {
        this.secret = secret.clone();
        this.id = id;
    }

    synchronized byte[] seal(List<BucketUsage> usage, long nowMillis) {
        byte[] header = ByteBuffer.allocate(HEADER_BYTES)
                .put(VERSION)
                .putLong(id)
                .putLong(nextSequence++)
                .putLong(nowMillis)
                .array();
        ByteBuffer body = ByteBuffer.allocate(usage.size() * ENTRY_BYTES);
        usage.forEach(each -> body.putLong(each.key()).putLong(each.nanos()));
        byte[] sealed = crypt(Cipher.ENCRYPT_MODE, header, body.array()).orElseThrow();
        return ByteBuffer.allocate(HEADER_BYTES + sealed.length)
                .put(header)
                .put(sealed)
                .array();
    }

    /** Returns empty for a datagram that is forged, stale, repeated, overtaken or this router's own. */
    synchronized Optional<List<BucketUsage>> open(byte[] datagram, long nowMillis) {
        ByteBuffer header = ByteBuffer.wrap(datagram);
        if (datagram.length < HEADER_BYTES + TAG_BYTES || header.get() != VERSION) {
            return Optional.empty();
        }
        long sender = header.getLong();
        long sequence = header.getLong();
        long sentMillis = header.getLong();
        senders.values().removeIf(heard -> nowMillis - heard.atMillis() > 2 * MAX_SKEW_MILLIS);
        Heard last = senders.get(sender);
        boolean isNew = last == null ? senders.size() < MAX_SENDERS : sequence > last.sequence();
        boolean isRecent = sentMillis >= nowMillis - MAX_SKEW_MILLIS && sentMillis <= nowMillis + MAX_SKEW_MILLIS;
        if (sender == id || !isNew || !isRecent) {
            return Optional.empty();
        }
        Optional<byte[]> body = crypt(
                Cipher.DECRYPT_MODE,
                Arrays.copyOf(datagram, HEADER_BYTES),
                Arrays.copyOfRange(datagram, HEADER_BYTES, datagram.length));
        body.ifPresent(_ -> senders.put(sender, new Heard(sequence, nowMillis)));
        return body.map(ByteBuffer::wrap).map(UsageDatagrams::entries);
    }

    synchronized long recentSenders(long nowMillis) {
        return senders.values().stream()
                .filter(heard -> nowMillis - heard.atMillis() < SILENCE_MILLIS)
                .count();
    }

    private static List<BucketUsage> entries(ByteBuffer body) {
        List<BucketUsage> usage = new ArrayList<>();
        while (body.remaining() >= ENTRY_BYTES) {
            usage.add(new BucketUsage(body.getLong(), body.getLong()));
        }
        return usage;
    }

    private Optional<byte[]> crypt(int mode, byte[] header, byte[] body) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode,
                    new SecretKeySpec(derive(secret, header), "AES"),
                    new GCMParameterSpec(TAG_BYTES * Byte.SIZE, new byte[NONCE_BYTES]));
            return Optional.of(cipher.doFinal(body));
        } catch (AEADBadTagException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime has no AES-GCM", e);
        }
    }

    static byte[] derive(byte[] secret, byte[] purpose) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret, mac.getAlgorithm()));
            return mac.doFinal(purpose);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime has no HMAC-SHA256", e);
        }
    }
}
