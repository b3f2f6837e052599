// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.api.application.Absent;

/** Converts between text and the Base64 entries of a Secret. */
final class Secrets {
    private Secrets() {}

    /** Returns an empty text for a missing entry. */
    static String entry(Secret secret, String key) {
        return new String(
                Base64.getDecoder().decode(Absent.map(secret.getData()).getOrDefault(key, "")), StandardCharsets.UTF_8);
    }

    static Map<String, String> encode(Map<String, String> entries) {
        Map<String, String> data = new TreeMap<>();
        entries.forEach((key, text) ->
                data.put(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        return data;
    }
}
