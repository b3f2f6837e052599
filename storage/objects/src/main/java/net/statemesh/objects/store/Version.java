// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import java.util.HexFormat;
import java.util.regex.Pattern;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.rules.Lifecycle;
import net.statemesh.objects.rules.Lock;

/**
 * A version of an object, or a delete marker.
 *
 * @param position Orders the versions of a key, the newest first. It is negative.
 * @param isNull Whether the version was written while versioning was not enabled, and so has the ID {@code null}.
 * @param replacedMillis When the version stopped being the latest, or 0.
 * @param content The number of its segments' list, or 0 for a delete marker.
 * @param etag Without quotes.
 */
public record Version(
        String key,
        long position,
        boolean isNull,
        long replacedMillis,
        long content,
        long size,
        String etag,
        long modifiedMillis,
        Lock lock,
        Attributes attributes) {
    public static final String NULL_ID = "null";

    private static final Pattern ID = Pattern.compile("[0-7][0-9a-f]{15}");

    public String id() {
        return isNull ? NULL_ID : HexFormat.of().toHexDigits(-position);
    }

    /** The ID must not be {@link #NULL_ID}. */
    static long positionOf(String id) {
        if (!ID.matcher(id).matches()) {
            throw S3Error.INVALID_ARGUMENT.with("The version ID '" + id + "' is invalid.");
        }
        return -HexFormat.fromHexDigitsToLong(id);
    }

    public boolean isLatest() {
        return replacedMillis == 0;
    }

    public boolean isMarker() {
        return content == 0;
    }

    public String quotedEtag() {
        return '"' + etag + '"';
    }

    public Lifecycle.Subject subject() {
        return new Lifecycle.Subject(key, size, attributes.tags());
    }
}
