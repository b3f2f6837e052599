// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.acceptance.InternetBucket;
import net.statemesh.acceptance.Shell;

/** The owner keeps data on a replicated volume, and restores a snapshot and an S3 backup of it. The administrator schedules zone backups, which hold its key. */
final class VolumesJourney extends Journey {
    private static final String CHECKSUMS =
            "busybox sha256sum /data/pages /snapshot/pages /backup/pages | busybox cut -c-64";

    private String checksums;
    private int entries;

    VolumesJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        deployPage("diary", "diary", "--volume=data:/data:320Mi");
        if (canScheduleZoneBackups()) {
            zoneBackups("backup $URL --schedule @daily --no-images");
        }
        String first = rewrite();
        owner().ok("volumes", "snapshot", "diary-data", "first");
        String second = rewrite();
        String url = setup.outsideBucket().secureUrl("/" + customer.name());
        withKeys("backup", "diary-data", "--to", url);
        String third = rewrite();

        owner().ok("volumes", "restore", "from-snapshot", "--snapshot", "diary-data/first");
        withKeys("restore", "from-backup", "--backup", url);
        owner().ok("deploy", "diary", "--volume=from-snapshot:/snapshot", "--volume=from-backup:/backup");

        checksums = third + first + second;
        assertThat(checksums.lines()).hasSize(3).doesNotHaveDuplicates();
        if (canScheduleZoneBackups()) {
            awaitZoneBackup();
        }
    }

    /** The upgrade test performs the journey with a release that has no scheduled backups. */
    private boolean canScheduleZoneBackups() {
        return setup.engine() == Engine.KUBERNETES && setup.admin().program().equals(Shell.statemesh());
    }

    private void awaitZoneBackup() {
        eventually(() -> assertThat(setup.admin()
                        .kubectl("get", "configmap", "zone-backup", "-n", "statemesh-system", "-o", "jsonpath={.data}")
                        .succeeded())
                .contains("lastSuccess"));
        assertThat(zoneBackups("restore $URL --verify")).containsPattern("Included:.*volume keys \\([1-9].*ledger");
        zoneBackups("backup --off");
    }

    private String zoneBackups(String arguments) {
        return setup.admin()
                .on(
                        Setup.CONTROL_MACHINE,
                        "export AWS_ACCESS_KEY_ID=%1$s AWS_SECRET_ACCESS_KEY=%1$s STATEMESH_ZONE_PASSPHRASE=twelve-characters URL=%2$s; statemesh zone %3$s"
                                .formatted(
                                        InternetBucket.KEY,
                                        setup.outsideBucket().url("/zone-" + customer.name()),
                                        arguments))
                .succeeded();
    }

    /** Each check also appends an entry, which the next one must find. */
    @Override
    void verify() {
        eventually(
                () -> assertThat(exec(owner(), "diary", CHECKSUMS).succeeded()).isEqualTo(checksums));
        entries++;
        assertThat(exec(owner(), "diary", "echo entry >>/data/log; busybox sync /data/log; cat /data/log")
                        .succeeded())
                .isEqualTo("entry\n".repeat(entries));
    }

    private String rewrite() {
        return exec(owner(), "diary", """
                        set -o pipefail
                        busybox dd if=/dev/urandom of=/data/pages bs=64k count=32 conv=fsync
                        busybox sha256sum /data/pages | busybox cut -c-64
                        """).succeeded();
    }

    private void withKeys(String... arguments) {
        InternetBucket.withKeys(owner().shell())
                .with("AWS_CA_BUNDLE", setup.outsideBucket().authority().toString())
                .with("STATEMESH_BACKUP_PASSPHRASE", "a passphrase for a test")
                .run(words(List.of(owner().program(), "volumes"), arguments))
                .succeeded();
    }
}
