// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.auth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.HexFormat;
import net.statemesh.objects.protocol.Hashes;
import net.statemesh.objects.protocol.S3Error;

/**
 * The chain of signatures in a streamed body. Each signature covers the one before it, beginning with that of the
 * request.
 */
public final class ChunkSignatures {
    private static final String EMPTY_HASH = Hashes.sha256Hex(new byte[0]);

    private final SignatureV4 signer;
    private final String time;
    private String previous;

    ChunkSignatures(SignatureV4 signer, String time, String seed) {
        this.signer = signer;
        this.time = time;
        this.previous = seed;
    }

    void verifyChunk(byte[] sha256, String signature) {
        advance(
                signer.sign(
                        "-PAYLOAD",
                        time,
                        previous + "\n" + EMPTY_HASH + "\n" + HexFormat.of().formatHex(sha256)),
                signature);
    }

    void verifyTrailer(String canonicalTrailer, String signature) {
        advance(
                signer.sign(
                        "-TRAILER", time, previous + "\n" + Hashes.sha256Hex(canonicalTrailer.getBytes(ISO_8859_1))),
                signature);
    }

    private void advance(String expected, String signature) {
        if (!Hashes.isEqual(expected, signature)) {
            throw S3Error.SIGNATURE_DOES_NOT_MATCH.with(
                    "The signature of a chunk of the body does not match its content.");
        }
        previous = signature;
    }
}
