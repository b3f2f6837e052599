// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.database.DatabaseSecret;

/**
 * Replaces credentials in Secrets, including the copies that file systems and backups have. A value changes only where
 * it serves as an access key or a password, so a passphrase that equals it still opens its data.
 */
final class CredentialChanges {
    private static final Set<String> ENTRIES =
            Set.of(BucketSecret.ACCESS_KEY_ID, BucketSecret.SECRET_ACCESS_KEY, DatabaseSecret.PASSWORD);

    /** Matches a value in a JSON field for credentials, or the password of a URL. */
    private static final Pattern EMBEDDED = Pattern.compile(
            "(?<=\"(?:accessKey|accessKeyId|secretKey|secretAccessKey|password)\" ?: ?\")[^\"]+|(?<=:)[^:@/\"\\s]+(?=@)");

    private final Map<String, String> replacements = new HashMap<>();

    /** The first replacement of a value counts. */
    void add(String old, String next) {
        if (!old.isEmpty() && !old.equals(next)) {
            replacements.putIfAbsent(old, next);
        }
    }

    void applyTo(ObjectNode secret) {
        if (secret.path("data") instanceof ObjectNode data) {
            for (String name : data.propertyStream().map(Map.Entry::getKey).toList()) {
                String before = entry(secret, name);
                String after = replaced(name, before);
                if (!after.equals(before)) {
                    data.put(name, Base64.getEncoder().encodeToString(after.getBytes(ISO_8859_1)));
                }
            }
        }
    }

    private String replaced(String name, String value) {
        if (name.equals(DatabaseSecret.PASSPHRASE)) {
            return value;
        }
        // An entry that was read from a file often ends with a line break.
        return ENTRIES.contains(name)
                ? replacements.getOrDefault(value.strip(), value)
                : EMBEDDED.matcher(value)
                        .replaceAll(found ->
                                Matcher.quoteReplacement(replacements.getOrDefault(found.group(), found.group())));
    }

    /** Returns an empty text for a missing entry. Each byte is one character, so binary entries survive. */
    static String entry(JsonNode secret, String name) {
        return new String(
                Base64.getMimeDecoder().decode(secret.path("data").path(name).asText("")), ISO_8859_1);
    }
}
