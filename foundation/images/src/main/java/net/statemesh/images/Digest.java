// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Sha256;

/** Content address of a blob: {@code sha256:} and 64 lower-case hex digits (OCI image specification, descriptors). */
public record Digest(String value) {
    private static final Pattern SHAPE = Pattern.compile("sha256:[0-9a-f]{64}");

    public Digest {
        if (!SHAPE.matcher(value).matches()) {
            throw new StateMeshException(
                    ImageErrors.INVALID,
                    "'" + value + "' is not a digest, which is sha256: followed by 64 hexadecimal digits.");
        }
    }

    static Digest of(byte[] content) {
        return ofHash(sha256().digest(content));
    }

    public static Digest finish(MessageDigest sha256) {
        return ofHash(sha256.digest());
    }

    public static MessageDigest sha256() {
        return Sha256.newDigest();
    }

    private static Digest ofHash(byte[] hash) {
        return new Digest("sha256:" + HexFormat.of().formatHex(hash));
    }

    @Override
    public String toString() {
        return value;
    }
}
