// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.console.http.ConsoleErrors;
import org.jspecify.annotations.Nullable;

/** A Sign-In with Ethereum message (EIP-4361). Pure. */
record SiweMessage(
        String authority,
        String address,
        String uri,
        long chainId,
        String nonce,
        Instant issued,
        Instant notBefore,
        Instant expires) {
    private static final int MAX_CHARS = 4096;
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);
    private static final Pattern FORMAT = Pattern.compile("""
            (?:https://)?(?<authority>[^\\s/]+) wants you to sign in with your Ethereum account:
            (?<address>0x\\p{XDigit}{40})

            (?:[^\\n]+\\n)?
            URI: (?<uri>\\S+)
            Version: 1
            Chain ID: (?<chain>\\d{1,18})
            Nonce: (?<nonce>\\p{Alnum}{8,})
            Issued At: (?<issued>\\S+)\
            (?:\\nExpiration Time: (?<expires>\\S+))?\
            (?:\\nNot Before: (?<notBefore>\\S+))?\
            (?:\\nRequest ID: \\S*)?\
            (?:\\nResources:(?:\\n- \\S+){0,32})?""");

    /** @param address with the checksum of EIP-55, which wallets require */
    static String text(URI origin, String address, long chainId, String nonce, Instant issued, Instant expires) {
        return String.join(
                "\n",
                origin.getAuthority() + " wants you to sign in with your Ethereum account:",
                address,
                "",
                "Sign in to the StateMesh console. This signature moves no money.",
                "",
                "URI: " + origin,
                "Version: 1",
                "Chain ID: " + chainId,
                "Nonce: " + nonce,
                "Issued At: " + issued,
                "Expiration Time: " + expires);
    }

    static SiweMessage parse(String text) {
        Matcher parts = FORMAT.matcher(text);
        if (text.length() > MAX_CHARS || !parts.matches()) {
            throw ConsoleErrors.invalid("message", "a sign-in message as EIP-4361 defines it");
        }
        return new SiweMessage(
                parts.group("authority"),
                parts.group("address"),
                parts.group("uri"),
                Long.parseLong(parts.group("chain")),
                parts.group("nonce"),
                time(parts.group("issued"), Instant.MIN),
                time(parts.group("notBefore"), Instant.MIN),
                time(parts.group("expires"), Instant.MAX));
    }

    /** Returns why the message is not meant for this console at this time. */
    Optional<String> problem(URI origin, long expectedChainId, Instant now) {
        if (!authority.equals(origin.getAuthority()) || !(uri + "/").startsWith(origin + "/")) {
            return Optional.of("it is not addressed to " + origin);
        }
        if (chainId != expectedChainId) {
            return Optional.of("its chain ID is " + chainId + " instead of " + expectedChainId);
        }
        if (issued.isAfter(now.plus(CLOCK_SKEW)) || notBefore.isAfter(now)) {
            return Optional.of("it is not valid yet");
        }
        return expires.isAfter(now) ? Optional.empty() : Optional.of("it has expired");
    }

    private static Instant time(@Nullable String text, Instant absent) {
        try {
            return text == null ? absent : OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeParseException _) {
            throw ConsoleErrors.invalid("message", "a sign-in message whose times follow RFC 3339");
        }
    }
}
