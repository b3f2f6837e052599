// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;

/** The name of a backup is {@code TIME-VOLUME}, with the volume's id. Names sort by time. */
final class BackupName {
    static final Pattern FORM = Pattern.compile("\\d{8}T\\d{6}Z-[a-z0-9-]+");

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private BackupName() {}

    static String of(String volume, Instant time) {
        return TIME.format(time) + "-" + volume;
    }

    static String volumeOf(String name) {
        return name.substring(name.indexOf('-') + 1);
    }

    static boolean isAfter(String name, Instant time) {
        return name.substring(0, name.indexOf('-')).compareTo(TIME.format(time)) > 0;
    }
}
