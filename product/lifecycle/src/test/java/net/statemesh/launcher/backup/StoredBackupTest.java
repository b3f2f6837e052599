// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoredBackupTest {
    private final Map<String, Long> objects = new HashMap<>();

    @Test
    void retentionCountsOnlyVerifiedBackupsOfTheSameZone() {
        String oldest = add("ours", 1, true);
        String previous = add("ours", 2, true);
        String abandoned = add("ours", 3, false);
        add("another zone of the same name", 1, true);
        add("ours", 8, false);
        objects.put("zone.age", 1L);
        objects.put(oldest + ".copy", 1L);
        String newest = add("ours", 9, true);

        assertThat(supersededBy(newest, 2)).containsExactly(oldest, abandoned);
        assertThat(supersededBy(newest, 1)).containsExactly(previous, oldest, abandoned);
    }

    @Test
    void unverifiedBackupReplacesNothing() {
        add("ours", 1, true);
        assertThat(supersededBy(add("ours", 9, false), 1)).isEmpty();
    }

    @Test
    void backupFromAClockThatWasAheadDoesNotDisplaceNewOnes() {
        add("ours", 30, true);
        assertThat(supersededBy(add("ours", 9, true), 1)).isEmpty();
    }

    private String add(String authority, int day, boolean verified) {
        String name = StoredBackup.nameOf(
                new BackupManifest(2, "eu-1", day(day).toString(), authority, List.of(), true), "192.0.2." + day);
        objects.put(name, 1L);
        if (verified) {
            objects.put(name + StoredBackup.MARK, 1L);
        }
        return name;
    }

    private List<String> supersededBy(String name, int keep) {
        List<StoredBackup> all = StoredBackup.among(objects);
        return all.stream()
                .filter(backup -> backup.name().equals(name))
                .findFirst()
                .orElseThrow()
                .supersedes(all, keep, day(9))
                .stream()
                .map(StoredBackup::name)
                .toList();
    }

    private static Instant day(int number) {
        return Instant.parse("2027-01-01T00:00:00Z").plus(Duration.ofDays(number));
    }
}
