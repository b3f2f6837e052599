// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The life of one tiny guest. The steps share it, because each boot is expensive without KVM. */
abstract class TinyVmLife extends VmGuarantees {
    private static final String PAGE = "Hello from the virtual machine demo.";

    TinyVmLife(EmbeddedZone zone) {
        super(zone, "demo", "root", PAGE);
    }

    @BeforeAll
    void create() {
        guest.create("--image=tiny", "--port=80").succeeded();
        guest.awaitPage(PAGE);
    }

    @Test
    @Order(1)
    void qemuIsUnprivilegedAndTheConsoleHasScrollback() {
        assertThat(guest.run("console", "--log").succeeded()).contains("The tiny guest demo is ready.");
        assertThat(ok("exec", "demo", "--", "/bin/busybox", "sh", "-c", "cat /proc/$(pidof qemu-system-x86_64)/status"))
                .contains("Uid:\t65532", "CapBnd:\t0000000000000000", "NoNewPrivs:\t1")
                .containsPattern("Seccomp_filters:\t[2-9]");
        assertThat(zone.statemesh("apps", "stop", "demo").err()).contains("SM-VM-005");
    }

    @Test
    @Order(2)
    void guestSurvivesRestartsOfTheAgentTheMasterAndStorage() {
        String boot = guest.bootId();
        String node = guest.node();
        for (String component : List.of("storage-" + node, "agent-" + node, "master")) {
            zone.kill(component);
            GuestMachine.await().untilAsserted(() -> guest.ssh("date >/root/probe && sync"));
        }
        assertThat(guest.bootId()).isEqualTo(boot);
    }

    @Test
    @Order(3)
    void diskGrowsOnlineAndNeverShrinks() {
        String boot = guest.bootId();
        guest.run("resize", "--disk=1Gi").succeeded();
        guest.ssh("until grep -q 2097152 /sys/block/vda/size; do sleep 1; done");
        assertThat(guest.bootId()).isEqualTo(boot);
        assertThat(guest.run("resize", "--disk=512Mi").err()).contains("cannot shrink");
    }

    @Test
    @Order(4)
    void poweredOffGuestHoldsOnlyItsDisksAndStartsFromASnapshot() {
        guest.ssh("echo before >/root/state; sync");
        guest.run("snapshot", "first").succeeded();
        guest.ssh("echo after >/root/state; poweroff -d 3 >/dev/null 2>&1 &");
        GuestMachine.await().until(() -> guest.status().path("phase").asText().equals("Stopped"));
        assertThat(guest.status().path("reason").asText()).isEqualTo("GuestPoweredOff");
        assertThat(Replicas.names(zone, "demo")).isEmpty();

        guest.run("restore", "first", "--yes").succeeded();
        guest.run("resize", "--disk=data:64Mi").succeeded();
        guest.run("start").succeeded();
        guest.awaitPage(PAGE);
        assertThat(guest.ssh("cat /root/state /sys/block/vdb/serial")).isEqualTo("before\ndata");
    }

    @Test
    @Order(5)
    void drainShutsTheGuestDownAndStartsItElsewhere() {
        String node = guest.node();
        guest.ssh("echo 0 >/proc/sys/vm/dirty_writeback_centisecs; echo unsynced >/root/drained");
        zone.admin().ok("node", "drain", node, "--no-wait");
        guest.awaitRunningAwayFrom(node);
        zone.admin().ok("node", "uncordon", node);
        guest.awaitPage(PAGE);
        assertThat(guest.ssh("cat /root/drained")).isEqualTo("unsynced");
    }

    /** The old guest keeps writing to its second disk while its node is cut off. */
    @Test
    @Order(6)
    void guestOnAnIsolatedNodeCannotWriteAfterItsReplacementStarts() {
        String node = guest.node();
        String write = "dd of=/dev/vdb bs=4k conv=sync,fsync";
        String read = "dd if=/dev/vdb bs=4k count=1 iflag=direct | head -c 3";
        guest.ssh("echo old | " + write + "; while sleep 1; do echo old | " + write + "; done >/dev/null 2>&1 &");
        zone.admin().ok("dev", "node", "isolate", node);
        guest.awaitRunningAwayFrom(node);
        guest.awaitPage(PAGE);
        assertThat(guest.ssh(read + "; echo new | " + write)).isEqualTo("old");

        zone.startNode(node);
        GuestMachine.await().until(() -> guestsInZone() == 1);
        assertThat(guest.ssh(read)).isEqualTo("new");
    }

    @Test
    @Order(7)
    void rejectedInputLeavesNothingBehind() throws IOException {
        GuestMachine bad = new GuestMachine(zone, "bad", "root");
        Path file = Files.writeString(zone.home().resolve("input"), "#!/bin/sh\n");
        assertThat(bad.create("--image=" + file).err()).contains("SM-VM-002", "truncated");
        assertThat(bad.create("--image=tiny", "--user-data=" + guest.key() + ".pub")
                        .err())
                .contains("SM-VM-003");
        assertThat(bad.create(
                                "--image=http://demo/index.html",
                                "--checksum=sha256:" + "0".repeat(64),
                                "--disk=64Mi",
                                "--memory=128Mi",
                                "--user-data=" + file)
                        .err())
                .contains("SM-VM-002", "was expected");
        await().untilAsserted(() -> assertThat(
                        zone.kubectl("get", "virtualmachines,applications,pods,secrets,configmaps,pvc,volumes")
                                .succeeded())
                .doesNotContainPattern("\\bbad\\b"));
    }

    @Test
    @Order(30)
    void deleteRemovesTheGuestAndAllOfItsVolumes() {
        guest.run("delete", "--yes").succeeded();
        assertThat(guestsInZone()).isZero();
        await().untilAsserted(
                        () -> assertThat(zone.kubectl("get", "pvc").succeeded()).doesNotContain("demo-"));
    }

    private long guestsInZone() {
        return zone.shell()
                .run("ps", "-wwC", "qemu-system-x86", "-o", "cgroup=")
                .out()
                .lines()
                .filter(line -> line.matches(".*/" + zone.names() + "\\b.*"))
                .count();
    }
}
