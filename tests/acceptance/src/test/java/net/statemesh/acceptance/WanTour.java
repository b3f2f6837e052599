// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The README's tour on a {@link Wan}, under a packet capture. {@link NodeLoss} has its power failure, and the journeys have its elections. */
abstract class WanTour extends ZoneSubject<Zone> {
    private static final String SECRET = "customer-plaintext";

    WanTour(Zone zone) {
        super(zone);
    }

    @Test
    void machinesAreFarApartAndTwoOfThemNeedARelay() {
        String pings =
                zone.admin().on("node-2", "ping -q -c 1000 -i 0.01 10.32.0.1").succeeded();
        assertThat(pings).doesNotContain(" 0% packet loss").containsPattern("mdev = [\\d.]+/([89]\\d|\\d{3,})\\.");
        assertThat(zone.admin().on("node-2", "statemesh mesh peers").succeeded())
                .containsPattern("(?i)node-1 .*direct")
                .containsPattern("(?i)node-3 .*relay");
    }

    /** A slow DNS server would otherwise delay each handshake. The rule counts queries for 3.2.1.127.in-addr.arpa. */
    @Test
    void theTokenServiceDoesNotLookUpTheNameOfItsClient() {
        String lookups = zone.admin().on("control-1", """
                set -e
                trap 'nft delete table ip lookups' EXIT
                nft 'add table ip lookups; add chain ip lookups output { type filter hook output priority 0; }'
                nft 'add rule ip lookups output udp dport 53 @th,160,80 0x01330132013103313237 counter drop'
                curl -sSk -o /dev/null --interface 127.1.2.3 https://127.0.0.1:10280/token
                nft list table ip lookups | grep -o 'packets [0-9]*'
                getent hosts 127.1.2.3 || true
                nft list table ip lookups | grep -o 'packets [0-9]*'
                """).succeeded();
        assertThat(lookups)
                .as("the queries after the handshake, and after a deliberate lookup")
                .matches("packets 0\npackets [1-9]\\d*\n");
    }

    @Test
    @Timeout(900)
    void theTourWorksAndNoPlaintextCrossesTheNetwork() {
        String file = zone.home().resolve("wan.pcap").toString();
        try (Companion capture = Companion.process(
                zone.home().resolve("tcpdump.log"),
                "tcpdump",
                "-Z",
                "root",
                "-U",
                "-B",
                "32768",
                "-i",
                "sm" + Wan.network(zone),
                "-w",
                file)) {
            await().untilAsserted(() -> assertThat(capture.log()).content().contains("listening on"));
            tour();
            // This shows that the capture would contain plaintext between two machines.
            zone.admin()
                    .on(
                            "node-2",
                            "for i in 1 2 3 4 5; do echo unencrypted-probe | socat - UDP-SENDTO:10." + Wan.network(zone)
                                    + ".0.11:9; done")
                    .succeeded();
            await().until(() ->
                    zone.shell().run("grep", "-q", "unencrypted-probe", file).exitCode() == 0);
        }
        assertThat(zone.shell()
                        .run("grep", "-c", "-e", SECRET, "-e", "Hello from StateMesh", file)
                        .out())
                .isEqualTo("0\n");
        assertThat(zone.shell()
                        .run("tcpdump", "-n", "-r", file, "ip and net 10.32.0.0/11")
                        .out())
                .isEmpty();
    }

    private void tour() {
        Path folder = zone.home().resolve("site");
        assertThat(ok("apps", "list")).contains(Zone.EXAMPLE);
        String url = ok("deploy", "site", "--path", site(folder, SECRET), "--replicas", "2", "-e", "WORD=" + SECRET)
                .strip();
        assertThat(zone.curl(url, "-f").succeeded()).isEqualTo(SECRET);
        ok("deploy", "site", "--path", site(folder, "Version 2"));
        await().until(() -> zone.curl(url).out(), "Version 2"::equals);
        ok("rollback", "site");
        await().until(() -> zone.curl(url).out(), SECRET::equals);
        zone.curl(url + "/" + SECRET).succeeded();
        await().untilAsserted(
                        () -> assertThat(ok("logs", "site", "--tail", "5")).contains(SECRET));
        assertThat(ok(
                        "exec",
                        "site",
                        "--",
                        "sh",
                        "-ec",
                        "for i in 1 2 3 4 5 6 7 8; do wget -qO- http://hello:8080; done"))
                .contains("Hello from StateMesh");
        assertThat(ok("explain", "site")).contains("node-");

        ok("deploy", "site", "--replicas", "1", "--volume", "data:/data:1Gi");
        assertThat(ok(
                        "exec",
                        "site",
                        "--",
                        "sh",
                        "-ec",
                        "echo $WORD > /data/word; busybox sync /data/word; cat /data/word"))
                .contains(SECRET);
        assertThat(ok("volumes", "info", "site-data")).contains(zone.nodes());
        assertThat(zone.kubectl("get", "applications,pods", "-o", "wide").succeeded())
                .contains("pod/site-");
        delete("site");
        ok("volumes", "delete", "site-data", "--purge", "--yes");
    }
}
