// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.probe;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Escapes URLs from pod specs and Location headers (RFC 3986, section 2.1). */
final class UrlText {
    private static final String ALLOWED = "-._~!$&'()*+,;=:@/?[]";

    private UrlText() {}

    /** Percent-encodes illegal characters, keeps existing escapes, and drops the fragment. */
    static String escaped(String text) {
        int fragment = text.indexOf('#');
        byte[] bytes = (fragment < 0 ? text : text.substring(0, fragment)).getBytes(StandardCharsets.UTF_8);
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < bytes.length; i++) {
            char letter = (char) (bytes[i] & 0xff);
            if (isAllowed(letter) || (letter == '%' && isEncoded(bytes, i))) {
                escaped.append(letter);
            } else {
                escaped.append('%').append(HexFormat.of().withUpperCase().toHexDigits(bytes[i]));
            }
        }
        return escaped.toString();
    }

    private static boolean isAllowed(char letter) {
        return (letter >= 'a' && letter <= 'z')
                || (letter >= 'A' && letter <= 'Z')
                || (letter >= '0' && letter <= '9')
                || ALLOWED.indexOf(letter) >= 0;
    }

    private static boolean isEncoded(byte[] bytes, int percent) {
        return percent + 2 < bytes.length
                && HexFormat.isHexDigit(bytes[percent + 1])
                && HexFormat.isHexDigit(bytes[percent + 2]);
    }
}
