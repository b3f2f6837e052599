// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An object of 2 GiB. Kubernetes refuses it too, but may hang up before anybody has read why. */
abstract class HugeObject extends ZoneSubject<EmbeddedZone> {
    @TempDir
    Path folder;

    HugeObject(EmbeddedZone zone) {
        super(zone);
    }

    @Test
    void isRefusedByTheApiWhetherItsSizeIsAnnouncedOrNot() throws IOException {
        String before = configMaps();
        assertTooLarge();
        assertTooLarge("-H", "Transfer-Encoding: chunked");
        assertThat(configMaps()).isEqualTo(before);
        // Other tests share the zone, and their volumes and nodes count for the exit code.
        assertThat(zone.admin().statemesh("status").out())
                .contains("The API server responds.", "A master leads the zone.");
    }

    private String configMaps() {
        return zone.kubectl("get", "configmaps", "-o", "name").succeeded();
    }

    private void assertTooLarge(String... more) throws IOException {
        Path pki = zone.folder().resolve("pki");
        List<String> command = new ArrayList<>(List.of(
                "curl",
                "-sS",
                "--http1.1",
                "--max-time",
                "60",
                "--cacert",
                pki.resolve("zone-ca.crt").toString(),
                "--cert",
                pki.resolve("admin.crt").toString(),
                "--key",
                pki.resolve("admin.key").toString(),
                "-X",
                "POST",
                "-H",
                "Content-Type: application/json",
                "-T",
                BadRequests.twoGibibytes(folder).toString(),
                "-w",
                "\n%{http_code}"));
        command.addAll(List.of(more));
        command.add(zone.kubectl("config", "view", "-o", "jsonpath={.clusters[0].cluster.server}")
                        .succeeded()
                + "/api/v1/namespaces/default/configmaps");
        Shell.Result answer = zone.shell().run(command);
        assertThat(answer.out()).as(answer.all()).contains("limit is").endsWith("\n413");
    }
}
