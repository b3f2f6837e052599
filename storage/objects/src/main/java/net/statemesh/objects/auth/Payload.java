// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.auth;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import net.statemesh.objects.protocol.BlockInput;
import net.statemesh.objects.protocol.Checksum;
import net.statemesh.objects.protocol.ChecksumAlgorithm;
import net.statemesh.objects.protocol.Hashes;
import net.statemesh.objects.protocol.Numbers;
import net.statemesh.objects.protocol.S3Error;
import org.jspecify.annotations.Nullable;

/**
 * The content of a request. Reaching its end verifies the length, the signed hash, Content-MD5 and the checksum, and
 * throws an {@link S3Exception} if one of them differs.
 */
public final class Payload extends BlockInput {
    public static final long UNKNOWN_LENGTH = -1;

    private static final Pattern SHA256_HEX = Pattern.compile("\\p{XDigit}{64}");

    private final InputStream content;
    private final long length;
    private final MessageDigest md5 = Hashes.digest("MD5");
    private final List<MessageDigest> digests = new ArrayList<>(List.of(md5));
    private final List<Runnable> checks = new ArrayList<>();
    private @Nullable ChecksumAlgorithm algorithm;
    private @Nullable Checksum checksum;
    private @Nullable String etag;
    private long received;

    /** Content about which nothing is claimed but its length. */
    public Payload(InputStream content, long length) {
        this.content = content;
        this.length = length;
    }

    /**
     * The body of a request. The checksum header of CompleteMultipartUpload describes the object, so
     * {@code hasChecksum} is false there.
     */
    public static Payload of(RequestHead request, Caller caller, boolean hasChecksum) {
        String hash = request.headers().getOrDefault("x-amz-content-sha256", SignatureV4.UNSIGNED_PAYLOAD);
        Payload payload = hash.startsWith("STREAMING-") ? streamed(request, caller, hash) : plain(request, hash);
        payload.expectMd5(request.header("content-md5"));
        if (hasChecksum) {
            payload.expect(Checksum.find(request::header));
            String named = request.header("x-amz-sdk-checksum-algorithm");
            if (named != null && payload.algorithm == null) {
                payload.compute(ChecksumAlgorithm.parse(named));
            }
        }
        return payload;
    }

    private static Payload plain(RequestHead request, String hash) {
        if (request.header("x-amz-trailer") != null) {
            throw S3Error.INVALID_REQUEST.with("x-amz-trailer needs an x-amz-content-sha256 that ends with -TRAILER.");
        }
        Payload payload =
                new Payload(request.exchange().body(), request.exchange().contentLength());
        if (!hash.equals(SignatureV4.UNSIGNED_PAYLOAD)) {
            if (!SHA256_HEX.matcher(hash).matches()) {
                throw S3Error.INVALID_ARGUMENT.with(
                        "x-amz-content-sha256 must be a SHA-256 hash in hexadecimal, UNSIGNED-PAYLOAD or a STREAMING value.");
            }
            MessageDigest sha256 = Hashes.digest("SHA-256");
            payload.digests.add(sha256);
            payload.checks.add(() -> {
                if (!HexFormat.of().formatHex(sha256.digest()).equalsIgnoreCase(hash)) {
                    throw S3Error.CONTENT_SHA256_MISMATCH.with(
                            "The body does not have the hash that x-amz-content-sha256 states.");
                }
            });
        }
        return payload;
    }

    private static Payload streamed(RequestHead request, Caller caller, String kind) {
        boolean isSigned = switch (kind) {
            case "STREAMING-AWS4-HMAC-SHA256-PAYLOAD", "STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER" -> true;
            case "STREAMING-UNSIGNED-PAYLOAD-TRAILER" -> false;
            default -> throw S3Error.NOT_IMPLEMENTED.with("The payload encoding " + kind + " is not implemented.");
        };
        if (isSigned && caller.chunks() == null) {
            throw S3Error.INVALID_REQUEST.with("Signed chunks need a signature in the Authorization header.");
        }
        AwsChunkedInput chunks = new AwsChunkedInput(
                request.exchange().body(), isSigned ? caller.chunks() : null, kind.endsWith("-TRAILER"));
        String length = request.header("x-amz-decoded-content-length");
        Payload payload = new Payload(
                chunks,
                length == null
                        ? UNKNOWN_LENGTH
                        : Numbers.parse("x-amz-decoded-content-length", length, 0, Long.MAX_VALUE));
        String announced = request.headers().getOrDefault("x-amz-trailer", "").toLowerCase(Locale.ROOT);
        payload.checks.add(() -> {
            if (!chunks.trailer().keySet().equals(announced.isEmpty() ? Set.of() : Set.of(announced))) {
                throw S3Error.INCOMPLETE_BODY.with(
                        "The trailer of the body is not the one that x-amz-trailer announces.");
            }
        });
        if (!announced.isEmpty()) {
            payload.compute(ChecksumAlgorithm.parse(announced.replace("x-amz-checksum-", "")));
            payload.checks.add(() -> requireNonNull(payload.checksum).verify(Checksum.find(chunks.trailer()::get)));
        }
        return payload;
    }

    /** Also computes this checksum. A payload has at most one. */
    public Payload compute(@Nullable ChecksumAlgorithm wanted) {
        if (wanted == null || wanted == algorithm) {
            return this;
        }
        if (algorithm != null) {
            throw S3Error.INVALID_REQUEST.with(
                    "The request has a " + algorithm + " checksum, but " + wanted + " is expected.");
        }
        algorithm = wanted;
        MessageDigest digest = wanted.start();
        digests.add(digest);
        checks.add(() -> checksum = Checksum.of(wanted, digest.digest()));
        return this;
    }

    public void expect(@Nullable Checksum stated) {
        if (stated != null) {
            compute(stated.algorithm());
            checks.add(() -> requireNonNull(checksum).verify(stated));
        }
    }

    public void expectMd5(@Nullable String base64) {
        if (base64 == null) {
            return;
        }
        if (!base64.matches("[A-Za-z0-9+/]{22}==")) {
            throw S3Error.INVALID_DIGEST.with("Content-MD5 is '" + base64 + "', but must be 16 bytes in Base64.");
        }
        checks.add(() -> {
            if (!HexFormat.of().formatHex(Base64.getDecoder().decode(base64)).equals(etag)) {
                throw S3Error.BAD_DIGEST.with("The body does not have the hash that Content-MD5 states.");
            }
        });
    }

    @Override
    protected int readSome(byte[] into, int offset, int wanted) throws IOException {
        int count = content.read(into, offset, wanted);
        received += Math.max(count, 0);
        if (length != UNKNOWN_LENGTH && (count < 0 ? received != length : received > length)) {
            throw S3Error.INCOMPLETE_BODY.with("The body does not have the stated length of " + length + " bytes.");
        }
        if (count > 0) {
            digests.forEach(digest -> digest.update(into, offset, count));
        } else if (etag == null) {
            etag = HexFormat.of().formatHex(md5.digest());
            checks.forEach(Runnable::run);
        }
        return count;
    }

    /** The stated length, or {@link #UNKNOWN_LENGTH}. */
    public long length() {
        return length;
    }

    /** The MD5 hash in hexadecimal. It is available after the end of the content. */
    public String etag() {
        return requireNonNull(etag);
    }

    public @Nullable Checksum checksum() {
        return checksum;
    }
}
