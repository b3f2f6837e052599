// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;

/** A client machine that requests a two-replica application at every router in the zone's DNS, and writes rows to PostgreSQL on a volume. */
final class BareTraffic {
    private static final int CLIENT = 8;
    private static final Path TESTS = Path.of(Shell.statemesh()).resolveSibling("tests/acceptance");

    private final BareMachines machines;
    private final Path files;
    private int verifiedRequests;

    BareTraffic(BareMachines machines) {
        this.machines = machines;
        this.files = machines.files();
    }

    void start(List<Integer> controlMachines) throws IOException {
        new Shell().run(TESTS + "/three-tiers/image", files + "/db").succeeded();
        Files.copy(TESTS.resolve("machines/traffic"), files.resolve("traffic"), StandardCopyOption.COPY_ATTRIBUTES);
        new BareZone(machines).deploy(1, "statemesh", "web", " --replicas 2");
        // The machines have no image builder.
        machines.runBeside(
                1,
                Shell.release().toString(),
                "--data=" + files.resolveSibling("disks/control-1/data/zone"),
                "deploy",
                "db",
                "--path=" + files.resolve("db"),
                "--builder=local",
                "-e",
                "TIER=rows",
                "--port=8080",
                "--volume=data:/data:512Mi",
                Shell.LONG_TIMEOUT);
        machines.run(1, "kubectl get application db -o jsonpath={.status.urls[0]} >/srv/db.url");
        trustTheZone();
        machines.powerOn(CLIENT, "client", "client");
        machines.run(
                CLIENT,
                "touch /srv/{requests,rows}.log; systemd-run --unit traffic /srv/traffic"
                        + controlMachines.stream()
                                .map(each -> " 192.0.2." + each)
                                .collect(Collectors.joining()));
    }

    /** Gives the client the CAs that the zone publishes now. */
    void trustTheZone() {
        machines.run(1, "cp /var/lib/statemesh/zone/ca.crt /srv/ca.new; mv /srv/ca.new /srv/ca.crt");
    }

    /** Asserts that the database commits again and has every committed row, and that no request has failed since the last call. */
    void verify() throws IOException {
        machines.eventually(
                CLIENT, "test $(wc -l </srv/rows.log) -gt " + lines("rows.log").size());
        machines.eventually(CLIENT, "test $(wc -l </srv/requests.log) -gt " + verifiedRequests);
        verifyLogs();
    }

    /** Waits for any requests in progress, and verifies them. */
    void finish() throws IOException {
        machines.eventually(CLIENT, "touch /srv/traffic.stop; ! systemctl is-active traffic");
        verifyLogs();
    }

    private void verifyLogs() throws IOException {
        List<String> committed = lines("rows.log");
        assertThat(machines.run(
                                CLIENT,
                                "curl -fsS -m 120 --cacert /srv/ca.crt --connect-to ::192.0.2.1: $(</srv/db.url)/cgi-bin/rows")
                        .lines())
                .containsAll(committed);
        List<String> all = lines("requests.log");
        List<String> recent = all.subList(verifiedRequests, all.size());
        verifiedRequests = all.size();
        System.out.printf(
                "%tT %d requests and %d committed rows so far%n",
                System.currentTimeMillis(), all.size(), committed.size());
        assertThat(recent)
                .filteredOn(line -> !line.endsWith("s web"))
                .as("failed requests")
                .isEmpty();
    }

    private List<String> lines(String log) throws IOException {
        return Files.readAllLines(files.resolve(log));
    }
}
