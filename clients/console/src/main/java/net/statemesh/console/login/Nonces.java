// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import net.statemesh.cli.access.Secrets;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.console.zone.Cached;
import net.statemesh.console.zone.ZoneAccess;

/**
 * Nonces that carry their expiry and a MAC, so that issuing one stores nothing. {@link SingleUse} prevents their reuse.
 */
final class Nonces {
    private static final String KEY_NAME = "nonce-key";
    private static final int KEY_BYTES = 32;
    private static final int RANDOM_BYTES = 8;
    private static final int TIME_DIGITS = 16;
    private static final int MAC_BYTES = 16;
    private static final int SIGNED_DIGITS = TIME_DIGITS + 2 * RANDOM_BYTES;

    private final Cached<String> key;

    Nonces(ZoneAccess zone) {
        key = new Cached<>(Duration.ofMinutes(1), () -> readOrCreateKey(zone.own()));
    }

    String issue(Instant expires) {
        return signed(HexFormat.of().toHexDigits(expires.getEpochSecond()) + Secrets.random(RANDOM_BYTES));
    }

    boolean isValid(String nonce, Instant now) {
        return nonce.length() > SIGNED_DIGITS
                && MessageDigest.isEqual(
                        signed(nonce.substring(0, SIGNED_DIGITS)).getBytes(UTF_8), nonce.getBytes(UTF_8))
                && HexFormat.fromHexDigitsToLong(nonce, 0, TIME_DIGITS) > now.getEpochSecond();
    }

    private String signed(String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.get().getBytes(UTF_8), "HmacSHA256"));
            return text + HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)), 0, MAC_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HmacSHA256", e);
        }
    }

    private static String readOrCreateKey(ApiClient api) {
        String path = UserObjects.SECRETS + "/" + KEY_NAME;
        JsonNode stored = api.find(path).orElseGet(() -> {
            ObjectNode secret = TokenAccounts.object("v1", "Secret", KEY_NAME);
            secret.putObject("data").put("key", Secrets.random(KEY_BYTES).getBytes(UTF_8));
            UserObjects.create(api, UserObjects.SECRETS, secret);
            return api.get(path);
        });
        return SingleUse.data(stored, "key");
    }
}
