// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.access;

import java.util.HexFormat;

/**
 * The request of {@code statemesh login URL}. As in PKCE (RFC 7636), the CLI keeps a secret verifier and publishes only
 * its digest. This record does not validate the ID.
 *
 * @param id the digest, which the browser gets in the URL
 */
public record LoginRequest(String id) {
    /** Letters that form no words and are hard to confuse (RFC 8628, 6.1). */
    private static final String ALPHABET = "BCDFGHJKLMNPQRSTVWXZ";

    private static final int CODE_LETTERS = 8;

    public static LoginRequest ofVerifier(String verifier) {
        return new LoginRequest(Secrets.digest(verifier));
    }

    /**
     * The user copies this code from the terminal to the browser, so that merely opening another user's link approves
     * nothing.
     */
    public String code() {
        byte[] digest = HexFormat.of().parseHex(Secrets.digest("code " + id));
        StringBuilder code = new StringBuilder();
        for (int i = 0; i < CODE_LETTERS; i++) {
            code.append(ALPHABET.charAt(Byte.toUnsignedInt(digest[i]) % ALPHABET.length()));
        }
        return code.insert(CODE_LETTERS / 2, '-').toString();
    }

    /** Ignores case, spaces and hyphens. */
    public boolean hasCode(String typed) {
        return code().replace("-", "").equalsIgnoreCase(typed.replaceAll("[\\s-]", ""));
    }
}
