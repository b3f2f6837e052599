// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The base64 form of a 32-byte key. */
final class KeyText {
    static final int KEY_BYTES = 32;

    /** Only the canonical encoding matches, so that equal keys have equal text. */
    private static final Pattern CANONICAL = Pattern.compile("[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=");

    private static final SecureRandom RANDOM = new SecureRandom();

    private KeyText() {}

    /** The message omits the value, which may be a secret. */
    static void check(String field, @Nullable String text) {
        if (text == null || !CANONICAL.matcher(text).matches()) {
            throw new IllegalArgumentException(field + " must be 32 bytes in base64");
        }
    }

    static byte[] decode(String text) {
        return Base64.getDecoder().decode(text);
    }

    static String encode(byte[] key) {
        return Base64.getEncoder().encodeToString(key);
    }

    static String random() {
        byte[] key = new byte[KEY_BYTES];
        RANDOM.nextBytes(key);
        return encode(key);
    }
}
