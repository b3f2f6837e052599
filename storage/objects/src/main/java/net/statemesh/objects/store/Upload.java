// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.regex.Pattern;
import net.statemesh.objects.protocol.Checksum;
import net.statemesh.objects.protocol.ChecksumAlgorithm;
import net.statemesh.objects.protocol.Json;
import org.jspecify.annotations.Nullable;

/** An open multipart upload. */
public record Upload(String key, long content, long initiatedMillis, Settings settings) {
    private static final Pattern ID = Pattern.compile("[0-7][0-9a-f]{47}");

    /**
     * What the client stated at the start.
     *
     * @param token Makes the ID unique, because a content number can be used again after a restart.
     * @param isComposite Whether the object's checksum is that of the parts' checksums, and not that of its content.
     */
    public record Settings(
            String token, Description description, @Nullable ChecksumAlgorithm algorithm, boolean isComposite) {}

    public String id() {
        return HexFormat.of().toHexDigits(content) + settings.token;
    }

    public @Nullable String checksumType() {
        return settings.algorithm == null ? null : settings.isComposite ? Checksum.COMPOSITE : Checksum.FULL_OBJECT;
    }

    /** Returns 0 for an invalid ID. */
    static long contentOf(String id) {
        return ID.matcher(id).matches() ? HexFormat.fromHexDigitsToLong(id, 0, 16) : 0;
    }

    static Upload read(ResultSet row) throws SQLException {
        return new Upload(
                new String(row.getBytes(1), UTF_8),
                row.getLong(2),
                row.getLong(3),
                Json.read(row.getBytes(4), Settings.class));
    }
}
