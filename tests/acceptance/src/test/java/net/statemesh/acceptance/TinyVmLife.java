// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** The life of one tiny guest. The steps share it, because each boot is expensive without KVM. */
@Timeout(1800)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class TinyVmLife extends ZoneSubject<EmbeddedZone> {
    private static final String PAGE = "Hello from the virtual machine demo.";

    private final GuestMachine demo;

    TinyVmLife(EmbeddedZone zone) {
        super(zone);
        demo = new GuestMachine(zone, "demo", "root");
    }

    @BeforeAll
    void create() {
        demo.create("--image=tiny", "--port=80").succeeded();
        demo.awaitPage(PAGE);
    }

    @Test
    @Order(1)
    void qemuIsUnprivilegedAndTheConsoleHasScrollback() {
        assertThat(demo.run("console", "--log").succeeded()).contains("The tiny guest demo is ready.");
        assertThat(ok("exec", "demo", "--", "/bin/busybox", "sh", "-c", "cat /proc/$(pidof qemu-system-x86_64)/status"))
                .contains("Uid:\t65532", "CapBnd:\t0000000000000000", "NoNewPrivs:\t1")
                .containsPattern("Seccomp_filters:\t[2-9]");
        assertThat(zone.statemesh("apps", "stop", "demo").err()).contains("SM-VM-005");
    }

    @Test
    @Order(2)
    void guestSurvivesRestartsOfTheAgentTheMasterAndStorage() {
        String boot = demo.bootId();
        String node = demo.node();
        for (String component : List.of("storage-" + node, "agent-" + node, "master")) {
            zone.kill(component);
            GuestMachine.await().untilAsserted(() -> demo.ssh("date >/root/probe && sync"));
        }
        assertThat(demo.bootId()).isEqualTo(boot);
    }

    @Test
    @Order(3)
    void diskGrowsOnlineAndNeverShrinks() {
        String boot = demo.bootId();
        demo.run("resize", "--disk=1Gi").succeeded();
        demo.ssh("until grep -q 2097152 /sys/block/vda/size; do sleep 1; done");
        assertThat(demo.bootId()).isEqualTo(boot);
        assertThat(demo.run("resize", "--disk=512Mi").err()).contains("cannot shrink");
    }

    @Test
    @Order(4)
    void poweredOffGuestHoldsOnlyItsDisksAndStartsFromASnapshot() {
        demo.ssh("echo before >/root/state; sync");
        demo.run("snapshot", "first").succeeded();
        demo.ssh("echo after >/root/state; poweroff -d 3 >/dev/null 2>&1 &");
        GuestMachine.await().until(() -> demo.status().path("phase").asText().equals("Stopped"));
        assertThat(demo.status().path("reason").asText()).isEqualTo("GuestPoweredOff");
        assertThat(Replicas.names(zone, "demo")).isEmpty();

        demo.run("restore", "first", "--yes").succeeded();
        demo.run("resize", "--disk=data:64Mi").succeeded();
        demo.run("start").succeeded();
        demo.awaitPage(PAGE);
        assertThat(demo.ssh("cat /root/state /sys/block/vdb/serial")).isEqualTo("before\ndata");
    }

    @Test
    @Order(5)
    void drainShutsTheGuestDownAndStartsItElsewhere() {
        String node = demo.node();
        demo.ssh("echo 0 >/proc/sys/vm/dirty_writeback_centisecs; echo unsynced >/root/drained");
        zone.admin().ok("node", "drain", node, "--no-wait");
        demo.awaitRunningAwayFrom(node);
        zone.admin().ok("node", "uncordon", node);
        demo.awaitPage(PAGE);
        assertThat(demo.ssh("cat /root/drained")).isEqualTo("unsynced");
    }

    /** The old guest keeps writing to its second disk while its node is cut off. */
    @Test
    @Order(6)
    void guestOnAnIsolatedNodeCannotWriteAfterItsReplacementStarts() {
        String node = demo.node();
        String write = "dd of=/dev/vdb bs=4k conv=sync,fsync";
        String read = "dd if=/dev/vdb bs=4k count=1 iflag=direct | head -c 3";
        demo.ssh("echo old | " + write + "; while sleep 1; do echo old | " + write + "; done >/dev/null 2>&1 &");
        zone.admin().ok("dev", "node", "isolate", node);
        demo.awaitRunningAwayFrom(node);
        demo.awaitPage(PAGE);
        assertThat(demo.ssh(read + "; echo new | " + write)).isEqualTo("old");

        zone.startNode(node);
        GuestMachine.await().until(() -> guestsInZone() == 1);
        assertThat(demo.ssh(read)).isEqualTo("new");
    }

    @Test
    @Order(7)
    void rejectedInputLeavesNothingBehind() throws IOException {
        GuestMachine bad = new GuestMachine(zone, "bad", "root");
        Path file = Files.writeString(zone.home().resolve("input"), "#!/bin/sh\n");
        assertThat(bad.create("--image=" + file).err()).contains("SM-VM-002", "truncated");
        assertThat(bad.create("--image=tiny", "--user-data=" + demo.key() + ".pub")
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
    @Order(8)
    void deleteRemovesTheGuestAndAllOfItsVolumes() {
        demo.run("delete", "--yes").succeeded();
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
