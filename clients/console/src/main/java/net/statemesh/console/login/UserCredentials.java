// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import java.io.IOException;
import java.util.Base64;
import net.statemesh.console.http.Json;

/** Finds the token in what a user has pasted. */
final class UserCredentials {
    private static final String PREFIX = "statemesh_user1_";

    private UserCredentials() {}

    /**
     * Accepts the output of {@code users add} or a bare token, and ignores white space. Returns the empty string for
     * damaged input.
     */
    static String tokenIn(String text) {
        String word = text.replaceAll("[\\s\\uFEFF]", "");
        if (!word.startsWith(PREFIX)) {
            return word;
        }
        try {
            return Json.MAPPER
                    .readTree(Base64.getUrlDecoder().decode(word.substring(PREFIX.length())))
                    .path("bearer")
                    .asText();
        } catch (IOException | IllegalArgumentException _) {
            return "";
        }
    }
}
