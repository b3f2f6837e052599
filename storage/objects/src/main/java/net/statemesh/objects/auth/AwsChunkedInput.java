// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.auth;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.objects.protocol.BlockInput;
import net.statemesh.objects.protocol.Hashes;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the {@code aws-chunked} content encoding. It returns the bytes of a chunk before it has verified the chunk's
 * signature, so the reader must not keep anything until it has reached the end of the stream.
 */
final class AwsChunkedInput extends BlockInput {
    private static final int MAX_LINE_BYTES = 256;
    private static final int MAX_TRAILER_LINES = 8;
    private static final Pattern CHUNK_HEAD = Pattern.compile("(\\p{XDigit}{1,15})(?:;chunk-signature=(\\w+))?");

    private final InputStream body;
    private final @Nullable ChunkSignatures signatures;
    private final boolean hasTrailer;
    private final MessageDigest chunkHash = Hashes.digest("SHA-256");
    private final Map<String, String> trailer = new TreeMap<>();
    private String signature = "";
    private long remaining;
    private boolean isComplete;

    AwsChunkedInput(InputStream body, @Nullable ChunkSignatures signatures, boolean hasTrailer) {
        this.body = body;
        this.signatures = signatures;
        this.hasTrailer = hasTrailer;
    }

    /** It is filled when the end of the stream is reached. */
    Map<String, String> trailer() {
        return trailer;
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        if (remaining == 0 && !isComplete) {
            beginChunk();
        }
        if (isComplete) {
            return -1;
        }
        int count = body.read(into, offset, (int) Math.min(length, remaining));
        if (count < 0) {
            throw malformed();
        }
        if (signatures != null) {
            chunkHash.update(into, offset, count);
        }
        remaining -= count;
        if (remaining == 0) {
            if (!"".equals(line())) {
                throw malformed();
            }
            verifyChunk();
        }
        return count;
    }

    private void beginChunk() throws IOException {
        Matcher head = CHUNK_HEAD.matcher(requireNonNullElse(line(), ""));
        if (!head.matches()) {
            throw malformed();
        }
        remaining = Long.parseLong(head.group(1), 16);
        signature = requireNonNullElse(head.group(2), "");
        if (remaining == 0) {
            verifyChunk();
            readTrailer();
            isComplete = true;
        }
    }

    private void verifyChunk() {
        if (signatures != null) {
            signatures.verifyChunk(chunkHash.digest(), signature);
        }
    }

    /** Clients differ in the empty lines that they send around the trailer. */
    private void readTrailer() throws IOException {
        int lines = 0;
        for (String line = line(); line != null; line = line()) {
            int colon = line.indexOf(':');
            if (++lines > MAX_TRAILER_LINES || (!line.isEmpty() && (colon < 0 || !hasTrailer))) {
                throw malformed();
            }
            if (colon >= 0) {
                trailer.put(
                        line.substring(0, colon).toLowerCase(Locale.ROOT),
                        line.substring(colon + 1).strip());
            }
        }
        String trailerSignature = requireNonNullElse(trailer.remove("x-amz-trailer-signature"), "");
        if (signatures != null && hasTrailer) {
            StringBuilder canonical = new StringBuilder();
            trailer.forEach((name, value) ->
                    canonical.append(name).append(':').append(value).append('\n'));
            signatures.verifyTrailer(canonical.toString(), trailerSignature);
        }
    }

    /** Returns null at the end of the body. */
    private @Nullable String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int b = body.read(); b != '\n'; b = body.read()) {
            if (b < 0) {
                return line.isEmpty() ? null : line.toString();
            }
            if (line.append((char) b).length() > MAX_LINE_BYTES) {
                throw malformed();
            }
        }
        return line.toString().strip();
    }

    private static S3Exception malformed() {
        return S3Error.INCOMPLETE_BODY.with("The aws-chunked body is incomplete or malformed.");
    }
}
