// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** A Debian cloud image. The system property {@code statemesh.cloudImage} names the folder in which it is built and kept. */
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
                        "--port=80")
                .succeeded();
        guest.awaitPage(PAGE);
    }

    @AfterAll
    void remove() {
        guest.run("delete", "--yes").succeeded();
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
