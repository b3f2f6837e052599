// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** A Debian cloud image. The system property {@code statemesh.cloudImage} names the folder in which it is built and kept. */
@Timeout(1800)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class DebianVmLife extends ZoneSubject<EmbeddedZone> {
    private static final String PAGE = "Hello from Debian";
    private static final String USER_DATA = """
        #cloud-config
        write_files:
          - {path: /srv/index.html, content: Hello from Debian}
          - path: /var/lib/cloud/scripts/per-boot/serve
            permissions: '0755'
            content: |
              #!/bin/sh
              systemd-run busybox httpd -f -h /srv
        """;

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

    private final GuestMachine debian;

    DebianVmLife(EmbeddedZone zone) {
        super(zone);
        debian = new GuestMachine(zone, "debian", "debian");
    }

    @BeforeAll
    void create() throws IOException {
        String folder = System.getProperty("statemesh.cloudImage", "target/cloud-image");
        zone.shell()
                .run(
                        Path.of(Shell.statemesh())
                                .resolveSibling("tests/acceptance/guest/cloud-image")
                                .toString(),
                        folder)
                .succeeded();
        Path userData = Files.writeString(zone.home().resolve("user-data"), USER_DATA);
        debian.create(
                        "--image=" + folder + "/debian.qcow2",
                        "--user-data=" + userData,
                        "--memory=512Mi",
                        "--disk=1Gi",
                        "--port=80")
                .succeeded();
        debian.awaitPage(PAGE);
    }

    @AfterAll
    void remove() {
        debian.run("delete", "--yes").succeeded();
    }

    @Test
    @Order(1)
    void scpWorksThroughTheProxyCommand() throws IOException {
        byte[] content = new byte[2 << 20];
        new SplittableRandom(1).nextBytes(content);
        String file = Files.write(zone.home().resolve("upload"), content).toString();
        zone.shell()
                .run(
                        "scp",
                        "-i",
                        debian.key().toString(),
                        debian.knownHostsOption(),
                        "-oStrictHostKeyChecking=accept-new",
                        "-oProxyCommand=" + Shell.statemesh() + " vms ssh --stdio %h",
                        file,
                        "debian@debian:")
                .succeeded();
        assertThat(debian.ssh("sha256sum upload"))
                .startsWith(zone.shell().run("sha256sum", file).succeeded().substring(0, 64));
    }

    /** The echo server shows the source address that it sees, which must be the pod's whatever address the guest takes. */
    @Test
    @Order(2)
    void guestReachesOnlyItsProjectAndOnlyWithItsOwnAddress() throws IOException {
        zone.createProject("stranger");
        Path echo = Files.writeString(zone.home().resolve("echo.yaml"), ECHO.replace("IMAGE", image()));
        zone.shareImagesWith("stranger");
        List.of("default", "stranger").forEach(project -> ok("deploy", "-f", echo.toString(), "--project", project));
        String own = "from " + podAddress("default", "debian") + ".";
        String other = podAddress("stranger", "echo");
        String peer = podAddress("default", "echo");

        assertThat(debian.ssh("busybox wget -qO- http://echo:8080/cgi-bin/me")).isEqualTo(own);
        assertThat(debian.ssh("timeout 15 busybox wget -qO- http://" + other + ":8080/cgi-bin/me || echo denied"))
                .isEqualTo("denied");
        assertThat(debian.ssh("""
            sudo sh -ec 'ip address add %1$s/32 dev lo; ip route add %2$s via 192.0.2.2 src %1$s' &&
              { timeout 15 busybox wget -qO- http://%2$s:8080/cgi-bin/me || echo denied; }
            """.formatted(other, peer))).isIn(own, "denied");
    }

    @Test
    @Order(3)
    void powerLossKeepsSyncedWritesTheNameAndTheHostKey() {
        String identity = "hostname; cat /etc/ssh/ssh_host_ed25519_key.pub; sha256sum synced";
        String before = debian.ssh("sync; dd if=/dev/urandom of=synced bs=64k count=16 conv=fsync; " + identity);
        String url = debian.url();
        String node = debian.node();

        zone.killNode(node);
        debian.awaitRunningAwayFrom(node);
        debian.awaitPage(PAGE);

        assertThat(debian.ssh(identity)).startsWith("debian\n").isEqualTo(before);
        assertThat(debian.url()).isEqualTo(url);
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
