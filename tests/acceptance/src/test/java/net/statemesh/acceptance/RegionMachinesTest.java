// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two zones of {@code zone create --region} on a newly founded chain. Machine N is the control machine of zone eu-N. */
@Tag("machines")
class RegionMachinesTest {
    private static final String CHAIN = "192.0.2.1:9545";
    private static final List<Integer> ZONES = List.of(1, 2);
    private static final String IMPORTED =
            "kubectl get services -n statemesh-system -l statemesh.net/peer-service=db -o jsonpath={..port}";

    private BareMachines machines;

    @BeforeEach
    void connect(@TempDir Path work) throws IOException {
        machines = new BareMachines(work);
    }

    @AfterEach
    void powerOff() throws IOException {
        machines.close();
    }

    @Test
    @Timeout(1800)
    void twoZonesRegisterAndConnect() throws IOException {
        for (int zone : ZONES) {
            machines.powerOn(zone, "control-" + zone, "control-" + zone);
        }
        foundChain();
        machines.run(1, create(1));
        mistakesRegisterNothing();
        machines.run(2, create(2));
        administratorsAndProjectsAllowEachOther();
        theGatewayRestartsWithoutTheChain();
        theGatewayReconnectsAfterAPowerCut();
        aRevocationRemovesTheTunnel();
    }

    private void foundChain() {
        machines.run(1, """
                cd /srv
                owner=$(statemesh chain keys new owner.key --unencrypted)
                signer=$(statemesh chain keys new signer.key --unencrypted)
                statemesh chain genesis network.json --name test --chain-id 47011 --governor $owner --validator $owner:$signer:1000000 --account $owner:1000000
                echo '{"folder": "/srv/chain", "network": "/srv/network.json", "validatorKey": "/srv/signer.key", "rpcListen": "%s"}' >node.json
                systemd-run --unit chain statemesh run validator --config /srv/node.json
                """.formatted(CHAIN));
        machines.eventually(1, "statemesh chain zones list --rpc http://" + CHAIN);
    }

    private void mistakesRegisterNothing() {
        machines.refuses(2, create(2) + " --range 10.129.0.0/16", "overlaps 10.128.0.0/14 of zone eu-1");
        machines.refuses(2, create(2).replace("eu-2", "eu-1"), "already has a gateway at 192.0.2.1");
        machines.refuses(2, create(2) + " --billing", "needs --billing-pot");
        machines.run(2, "test ! -e /var/lib/statemesh/zone");
        assertThat(machines.run(1, "statemesh regions info europe -o name")).isEqualTo("eu-1");
    }

    private void administratorsAndProjectsAllowEachOther() {
        for (int zone : ZONES) {
            assertThat(machines.run(zone, "wg show smregion peers")).isEmpty();
            machines.run(
                    zone, "statemesh peers allow eu-%1$d; statemesh peers allow eu-%1$d/default".formatted(3 - zone));
        }
        machines.run(2, "kubectl create service clusterip db --tcp 5432 -n default");
        for (int zone : ZONES) {
            machines.eventually(zone, "statemesh peers list | grep -E '/default +connected'");
        }
        machines.eventually(1, IMPORTED + " | grep -x 5432");
        machines.eventually(1, "statemesh regions info europe -o wide | grep -E 'eu-2 +live .* eu-1 +10.132.0.0/14'");
    }

    private void theGatewayRestartsWithoutTheChain() {
        machines.run(1, "systemctl stop chain; statemesh host stop region");
        assertThat(machines.run(1, "wg show smregion peers")).isNotEmpty();
        machines.run(
                2, "kubectl patch service db -n default --type merge -p '{\"spec\": {\"ports\": [{\"port\": 5433}]}}'");
        machines.run(1, "statemesh host start region");
        machines.eventually(1, IMPORTED + " | grep -x 5433");
        assertThat(machines.run(1, "statemesh host logs region --tail 10000"))
                .contains("peer-changed")
                .doesNotContain("write-failed");
    }

    /** Submariner's issues 740 and 3188 describe a lost gateway that stayed "connected", and imports that ended with a reboot. */
    private void theGatewayReconnectsAfterAPowerCut() throws IOException {
        machines.powerOff(2);
        machines.eventually(1, "statemesh peers list | grep -E 'eu-2 +unreachable'");
        machines.powerOn(2, "control-2", "control-2");
        machines.eventually(1, "statemesh peers list | grep -E '/default +connected'");
        assertThat(machines.run(1, IMPORTED)).isEqualTo("5433");
    }

    private void aRevocationRemovesTheTunnel() {
        machines.run(1, "statemesh peers revoke eu-2");
        machines.eventually(1, "left=$(wg show smregion peers && " + IMPORTED + "); test -z \"$left\"");
        machines.eventually(2, "statemesh peers list | grep -E 'eu-1 +unreachable'");
    }

    private static String create(int zone) {
        return "statemesh zone create --no-backups --name eu-%1$d --domain example.test --address 192.0.2.%1$d --region europe --key /srv/owner.key --chain http://%2$s --allow-vulnerable-runtimes"
                        .formatted(zone, CHAIN)
                + BareMachines.BINARIES;
    }
}
