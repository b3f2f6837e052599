// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.util.HexFormat;
import net.statemesh.images.Digest;

/** Random values that must not be guessed, and digests under which they can be stored. */
public final class Secrets {
    private static final SecureRandom RANDOM = new SecureRandom();

    private Secrets() {}

    /** Returns this many random bytes in hexadecimal. */
    public static String random(int bytes) {
        byte[] value = new byte[bytes];
        RANDOM.nextBytes(value);
        return HexFormat.of().formatHex(value);
    }

    /** Returns the SHA-256 digest in hexadecimal. */
    public static String digest(String text) {
        return HexFormat.of().formatHex(Digest.sha256().digest(text.getBytes(UTF_8)));
    }
}
