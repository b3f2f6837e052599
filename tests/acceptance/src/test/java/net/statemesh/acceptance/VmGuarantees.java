// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** What holds for every guest. The subclass creates it. */
@Timeout(1800)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class VmGuarantees extends ZoneSubject<EmbeddedZone> {
    private static final String ECHO = """
        apiVersion: statemesh.net/v1alpha1
        kind: Application
        metadata: {name: echo}
        spec:
          containers:
            - name: echo
              image: IMAGE
              command: [busybox, httpd, -f, -p, '0.0.0.0:8080', -h, /web]
              ports: [{port: 8080}]
          files:
            - path: /web/cgi-bin/me
              mode: '0755'
              content: |
                #!/bin/sh
                echo; echo "from $REMOTE_ADDR."
        """;

    final GuestMachine guest;
    private final String page;

    VmGuarantees(EmbeddedZone zone, String name, String user, String page) {
        super(zone);
        this.guest = new GuestMachine(zone.owner(), name, user);
        this.page = page;
    }

    @Test
    @Order(19)
    void drainMigratesTheRunningGuestWithoutLosingAWrite() {
        String boot = guest.bootId();
        String node = guest.node();
        guest.ssh("""
            (n=0; until [ -e stop ]; do n=$((n+1)); echo $n >>counter; sync; sleep 0.5; done; echo $n >last) >/dev/null 2>&1 &
            """);

        zone.admin().ok("node", "drain", node, "--no-wait");
        guest.awaitRunningAwayFrom(node);
        zone.admin().ok("node", "uncordon", node);
        guest.awaitPage(page);

        assertThat(guest.bootId()).isEqualTo(boot);
        assertThat(guest.ssh("""
            touch stop; until [ -s last ]; do sleep 1; done
            sync; echo 3 | $(command -v sudo) tee /proc/sys/vm/drop_caches >/dev/null
            seq $(cat last) | cmp - counter && echo complete
            """)).isEqualTo("complete");
        await().untilAsserted(
                        () -> assertThat(Replicas.names(zone, guest.name())).hasSize(1));
        assertThat(ok("history", guest.name())).contains("MigrationStarted", "Migrated");
    }

    /** The echo server shows the source address that it sees, which must be the pod's whatever address the guest takes. */
    @Test
    @Order(21)
    void guestReachesOnlyItsProjectAndOnlyWithItsOwnAddress() throws IOException {
        String stranger = "not-" + guest.name();
        zone.createProject(stranger);
        Path echo = Files.writeString(zone.home().resolve("echo.yaml"), ECHO.replace("IMAGE", image()));
        zone.shareImagesWith(stranger);
        List.of("default", stranger).forEach(project -> ok("deploy", "-f", echo.toString(), "--project", project));
        String own = "from " + podAddress("default", guest.name()) + ".";
        String other = podAddress(stranger, "echo");
        String peer = podAddress("default", "echo");

        assertThat(guest.ssh("busybox wget -qO- http://echo:8080/cgi-bin/me")).isEqualTo(own);
        assertThat(guest.ssh("timeout 15 busybox wget -qO- http://" + other + ":8080/cgi-bin/me || echo denied"))
                .isEqualTo("denied");
        assertThat(guest.ssh("""
            $(command -v sudo) sh -ec 'ip address add %1$s/32 dev lo; ip route add %2$s via 192.0.2.2 src %1$s' &&
              { timeout 15 busybox wget -qO- http://%2$s:8080/cgi-bin/me || echo denied; }
            """.formatted(other, peer))).isIn(own, "denied");
    }

    @Test
    @Order(22)
    void powerLossKeepsSyncedWritesTheNameAndTheHostKey() {
        String identity = "hostname; sha256sum synced";
        String before = guest.ssh("sync; dd if=/dev/urandom of=synced bs=64k count=16 conv=fsync; " + identity);
        String url = guest.url();
        String node = guest.node();

        zone.killNode(node);
        guest.awaitRunningAwayFrom(node);
        guest.awaitPage(page);

        assertThat(guest.ssh(identity)).startsWith(guest.name() + "\n").isEqualTo(before);
        assertThat(guest.url()).isEqualTo(url);
        zone.startNode(node);
    }

    private String podAddress(String project, String application) {
        return zone.kubectl(
                        "get",
                        "pods",
                        "-n",
                        project,
                        "-l",
                        "statemesh.net/application=" + application,
                        "-o",
                        "jsonpath={.items[0].status.podIP}")
                .succeeded();
    }
}
