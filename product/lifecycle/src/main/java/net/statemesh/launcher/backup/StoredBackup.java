// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.cluster.Sha256;

/**
 * A backup in a bucket, named {@code ZONE-ID-TIME-ADDRESS.age}.
 *
 * @param zone the zone's name and a digest of its CA, which tells zones of the same name apart
 * @param address that of the control machine, which a restore needs
 */
public record StoredBackup(String name, String zone, String time, String address, long sizeBytes, boolean verified) {
    /** The suffix of the object that is written once a backup has been read back. */
    static final String MARK = ".verified";

    private static final Pattern NAME = Pattern.compile("([a-z0-9-]+-[0-9a-f]{8})-(\\d{8}T\\d{6}Z)-([\\d.]+)\\.age");
    /** Until then, another command may still be verifying a backup. */
    private static final Duration UNVERIFIED_KEPT = Duration.ofDays(1);

    static String nameOf(BackupManifest manifest, String address) {
        return String.join(
                        "-",
                        manifest.zone(),
                        Sha256.of(manifest.authority()).substring(0, 8),
                        BackupContents.stamp(Instant.parse(manifest.createdAt())),
                        address)
                + ".age";
    }

    /** Returns the backups among objects with these names and sizes, newest first. */
    static List<StoredBackup> among(Map<String, Long> objects) {
        return objects.keySet().stream()
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .map(name -> new StoredBackup(
                        name.group(),
                        name.group(1),
                        name.group(2),
                        name.group(3),
                        objects.getOrDefault(name.group(), 0L),
                        objects.containsKey(name.group() + MARK)))
                .sorted(Comparator.comparing(StoredBackup::time).reversed())
                .toList();
    }

    /** Returns the older backups of the same zone that this one replaces. It counts as one of those to keep. */
    List<StoredBackup> supersedes(List<StoredBackup> newestFirst, int keep, Instant now) {
        List<StoredBackup> older = newestFirst.stream()
                .filter(other -> verified && other.zone.equals(zone) && other.time.compareTo(time) < 0)
                .toList();
        String abandoned = BackupContents.stamp(now.minus(UNVERIFIED_KEPT));
        return Stream.concat(
                        older.stream().filter(StoredBackup::verified).skip(keep - 1L),
                        older.stream().filter(other -> !other.verified && other.time.compareTo(abandoned) < 0))
                .toList();
    }
}
