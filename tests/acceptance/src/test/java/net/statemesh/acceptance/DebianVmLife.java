// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** A Debian cloud image with a UEFI boot loader. The system property {@code statemesh.cloudImage} names the folder in which it is built and kept. */
abstract class DebianVmLife extends VmGuarantees {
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
              systemd-run busybox nc -ll -p 7000 -e cat
              systemd-run python3 -c "
              import socket
              s = socket.socket(type=socket.SOCK_DGRAM)
              s.bind(('', 7001))
              while True: s.sendto(*s.recvfrom(100))"
        """;

    DebianVmLife(EmbeddedZone zone) {
        super(zone, "debian", "debian", PAGE);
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
        guest.create(
                        "--image=" + folder + "/debian.qcow2",
                        "--user-data=" + userData,
                        "--memory=512Mi",
                        "--disk=1Gi",
                        "--uefi",
                        "--port=80",
                        "--port=echo.local-1.statemesh.localhost:7000/tcp",
                        "--port=7001/udp")
                .succeeded();
        guest.awaitPage(PAGE);
    }

    @AfterAll
    void remove() {
        guest.run("delete", "--yes").succeeded();
    }

    @Test
    @Order(2)
    void tcpAndUdpEntrypointsReachTheGuest() {
        JsonNode urls = guest.status().path("urls");
        GuestMachine.await().ignoreExceptionsInstanceOf(IOException.class).untilAsserted(() -> {
            assertThat(Echo.overTls(zone, URI.create(urls.get(1).asText()), "stream"))
                    .isEqualTo("stream");
            assertThat(Echo.overUdp(URI.create(urls.get(2).asText()), "datagram"))
                    .isEqualTo("datagram");
        });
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
                        guest.key().toString(),
                        guest.knownHostsOption(),
                        "-oStrictHostKeyChecking=accept-new",
                        "-oProxyCommand=" + Shell.statemesh() + " vms ssh --stdio %h",
                        file,
                        "debian@debian:")
                .succeeded();
        assertThat(guest.ssh("sha256sum upload"))
                .startsWith(zone.shell().run("sha256sum", file).succeeded().substring(0, 64));
    }
}
