// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The checksum of an object or a part.
 *
 * @param value Base64. A composite checksum, which is the checksum of the parts' checksums, ends with a dash and
 *     the number of parts.
 */
public record Checksum(ChecksumAlgorithm algorithm, String value) {
    public static final String COMPOSITE = "COMPOSITE";
    public static final String FULL_OBJECT = "FULL_OBJECT";

    public static Checksum of(ChecksumAlgorithm algorithm, byte[] digest) {
        return new Checksum(algorithm, Base64.getEncoder().encodeToString(digest));
    }

    /** Finds the checksum among headers or form fields, which may hold at most one. */
    public static @Nullable Checksum find(Function<String, @Nullable String> headers) {
        Checksum found = null;
        for (ChecksumAlgorithm algorithm : ChecksumAlgorithm.values()) {
            String value = headers.apply(algorithm.header());
            if (value != null) {
                if (found != null) {
                    throw S3Error.INVALID_REQUEST.with("The request has more than one x-amz-checksum header.");
                }
                found = new Checksum(algorithm, value);
            }
        }
        return found;
    }

    public static Checksum composite(List<Checksum> parts) {
        ChecksumAlgorithm algorithm = parts.getFirst().algorithm;
        MessageDigest digest = algorithm.start();
        parts.forEach(part -> digest.update(part.bytes()));
        return new Checksum(algorithm, of(algorithm, digest.digest()).value + "-" + parts.size());
    }

    /** Returns the CRC of this content followed by the next, without reading either. */
    public Checksum followedBy(Checksum next, long nextSizeBytes) {
        return of(algorithm, algorithm.concatenate(bytes(), next.bytes(), nextSizeBytes));
    }

    public String type() {
        return value.contains("-") ? COMPOSITE : FULL_OBJECT;
    }

    /** The value without the number of parts. */
    public String base64() {
        return value.contains("-") ? value.substring(0, value.indexOf('-')) : value;
    }

    /** Refuses the request if the client stated another checksum. */
    public void verify(@Nullable Checksum stated) {
        if (stated != null
                && (stated.algorithm != algorithm || !(stated.value.equals(value) || stated.value.equals(base64())))) {
            throw S3Error.BAD_DIGEST.with("The request states the " + stated.algorithm + " checksum " + stated.value
                    + ", but the content has the " + algorithm + " checksum " + value + ".");
        }
    }

    private byte[] bytes() {
        return Base64.getDecoder().decode(value);
    }
}
