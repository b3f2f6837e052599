// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class AuthorizationHeaderTest {
    private static final Pattern GRAMMAR =
            Pattern.compile("AWS4-HMAC-SHA256 +Credential=([^, ]+), *SignedHeaders=([^, ]+), *Signature=(\\w+)");
    private static final String HEADER = "AWS4-HMAC-SHA256 Credential=k/s, SignedHeaders=a;b,Signature=0f";

    @Test
    void everyEditOfAHeaderIsParsedAsTheGrammarSays() {
        for (int start = 0; start <= HEADER.length(); start++) {
            for (int end = start; end <= HEADER.length(); end++) {
                for (String inserted : List.of("", " ", ",", "\t", "=", "_", "Z", "{", "\u00e9", ",Signature=1")) {
                    String header = HEADER.substring(0, start) + inserted + HEADER.substring(end);
                    Matcher fields = GRAMMAR.matcher(header);

                    assertThat(AuthorizationHeader.parse(header))
                            .as(header)
                            .isEqualTo(
                                    fields.matches()
                                            ? new AuthorizationHeader(fields.group(1), fields.group(2), fields.group(3))
                                            : null);
                }
            }
        }
    }
}
