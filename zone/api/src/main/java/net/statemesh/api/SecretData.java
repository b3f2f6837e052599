// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts between text and the Base64 entries of a Secret. */
public final class SecretData {
    private SecretData() {}

    /** Returns an empty text for a missing Secret or entry. */
    public static String entry(@Nullable Secret secret, String key) {
        String base64 = secret == null || secret.getData() == null
                ? null
                : secret.getData().get(key);
        return base64 == null ? "" : new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    public static Map<String, String> encode(Map<String, ?> entries) {
        Map<String, String> data = new TreeMap<>();
        entries.forEach((key, value) -> data.put(
                key, Base64.getEncoder().encodeToString(value.toString().getBytes(StandardCharsets.UTF_8))));
        return data;
    }
}
