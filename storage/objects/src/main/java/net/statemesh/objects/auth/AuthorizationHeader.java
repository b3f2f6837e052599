// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.auth;

import org.jspecify.annotations.Nullable;

/** The three fields of an Authorization header of Signature Version 4. */
record AuthorizationHeader(String credential, String signedHeaders, String signature) {
    static final String SCHEME = SignatureV4.ALGORITHM + " ";

    /** Returns null unless the header has exactly these fields, in this order. Spaces can precede each field. */
    static @Nullable AuthorizationHeader parse(String header) {
        int first = header.indexOf(',');
        int second = header.indexOf(',', first + 1);
        if (!header.startsWith(SCHEME) || second < 0) {
            return null;
        }
        String credential = field(header, SCHEME.length(), first, "Credential=");
        String signedHeaders = field(header, first + 1, second, "SignedHeaders=");
        String signature = field(header, second + 1, header.length(), "Signature=");
        return credential == null || signedHeaders == null || signature == null || !isWord(signature)
                ? null
                : new AuthorizationHeader(credential, signedHeaders, signature);
    }

    private static @Nullable String field(String header, int start, int end, String prefix) {
        int at = start;
        while (at < end && header.charAt(at) == ' ') {
            at++;
        }
        if (!header.startsWith(prefix, at)) {
            return null;
        }
        String value = header.substring(at + prefix.length(), end);
        return value.isEmpty() || value.indexOf(' ') >= 0 ? null : value;
    }

    private static boolean isWord(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > 'z' || !(Character.isLetterOrDigit(c) || c == '_')) {
                return false;
            }
        }
        return true;
    }
}
