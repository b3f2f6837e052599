// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a data object. It has the time of the upload, by the metadata service's clock, which garbage collection
 * relies on.
 */
public record ObjectId(long createdMillis, long random) {
    public static final String FOLDER = "data/";

    private static final Pattern NAME = Pattern.compile("\\p{XDigit}{2}/(\\p{XDigit}{16})-(\\p{XDigit}{16})");

    public static ObjectId create(long nowMillis) {
        return new ObjectId(
                nowMillis, ByteBuffer.wrap(Bytes.random(Long.BYTES).array()).getLong());
    }

    /** Parses a name below {@link #FOLDER}. Returns empty for a name of another form. */
    public static Optional<ObjectId> parse(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(new ObjectId(
                        HexFormat.fromHexDigitsToLong(parts.group(2)), HexFormat.fromHexDigitsToLong(parts.group(1))))
                : Optional.empty();
    }

    /** Returns the number of the object's subfolder, from 0 to 255. */
    public int subfolder() {
        return (int) (random >>> (Long.SIZE - Byte.SIZE));
    }

    /** The random part comes first, which spreads the load over the store's partitions. */
    public String objectName() {
        String hex = HexFormat.of().toHexDigits(random);
        return FOLDER + hex.substring(0, 2) + "/" + hex + "-" + HexFormat.of().toHexDigits(createdMillis);
    }
}
