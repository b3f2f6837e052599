// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks a line of {@code authorized_keys}. A key that was cut off while it was copied would lock the owner out of a new machine. */
final class SshPublicKey {
    private static final Pattern LINE = Pattern.compile(
            "((?:ssh|ecdsa|sk)-[-a-z0-9@.]{1,60}) (AAAA[A-Za-z0-9+/]{32,3000}={0,2})( \\P{Cntrl}{0,256})?");

    private SshPublicKey() {}

    static boolean isValid(String line) {
        Matcher key = LINE.matcher(line.strip());
        return key.matches() && (key.group(1).contains("-cert-") || hasWholeFields(key.group(2)));
    }

    /** A key, unlike a certificate, consists only of fields that begin with their length (RFC 4253, section 6.6). */
    private static boolean hasWholeFields(String base64) {
        if (base64.length() % 4 != 0) {
            return false;
        }
        ByteBuffer rest = ByteBuffer.wrap(Base64.getDecoder().decode(base64));
        while (rest.remaining() >= Integer.BYTES) {
            int length = rest.getInt();
            if (length < 0 || length > rest.remaining()) {
                return false;
            }
            rest.position(rest.position() + length);
        }
        return !rest.hasRemaining();
    }
}
