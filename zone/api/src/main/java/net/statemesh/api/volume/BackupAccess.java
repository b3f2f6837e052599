// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.volume;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Pattern;

/** What opens a bucket and the backups in it: JSON in the project's Secret {@value #SECRET}, which is the only one that the controller of volumes may read there. */
public record BackupAccess(String region, String accessKey, String secretKey, String passphrase) {
    public static final String SECRET = "statemesh-backups";

    /** Its groups: endpoint, host, bucket, folder with the slash before it. */
    public static final Pattern URL =
            Pattern.compile("(https?://([\\w.-]+|\\[[\\p{XDigit}:]+])(?::\\d{1,5})?)/([\\w.-]+)((?:/[\\w.-]+)*)");

    /** The key in that Secret. */
    public static String keyOf(String url) {
        return UUID.nameUUIDFromBytes(url.getBytes(StandardCharsets.UTF_8)).toString();
    }

    @Override
    public String toString() {
        return "BackupAccess[" + accessKey + "]";
    }
}
