// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the tutorial in docs/chain/founding.md under systemd, from empty machines to a paid application. */
@Tag("machines")
class FoundingMachinesTest {
    private static final int CONTROL = 1;
    private static final int VALIDATOR = 2;
    private static final int FULL_NODE = 3;
    private static final int SECOND_CONTROL = 4;
    private static final int NODE = 5;
    private static final String IN_FILES = "cd /srv; export ETH_RPC_URL=http://127.0.0.1:8545\n";
    private static final String CREATE =
            BareZone.CREATE + " --network /srv/network.json --region europe --key /srv/owner.key";

    @Test
    @Timeout(1800)
    void emptyMachinesBecomeANetworkWithAPaidApplication(@TempDir Path work) throws IOException {
        try (BareMachines machines = new BareMachines(work)) {
            found(machines);
            joinAsAFullNode(machines);
            createTheZone(machines);
            payForAnApplication(machines);
            replicateTheLedger(machines);
        }
    }

    /** The smaller discriminant saves each command the search for a large prime. */
    private static void found(BareMachines machines) throws IOException {
        machines.powerOn(VALIDATOR, "validator", "validator");
        machines.run(VALIDATOR, IN_FILES + """
                umask 077
                owner=$(statemesh chain keys new owner.key --unencrypted)
                signer=$(statemesh chain keys new signer.key --unencrypted)
                statemesh chain genesis network.json --name test --chain-id 47011 --governor $owner --validator $owner:$signer:1000000 --account $owner:1000000
                sed -i '/discriminantBits/ s/2048/1024/' network.json
                statemesh chain join network.json --signer-key signer.key --address 192.0.2.2 >joined
                statemesh chain publish network.json --peer $(sed -n 's/^Peer *//p' joined)
                """);
        machines.powerOff(VALIDATOR);
        machines.powerOn(VALIDATOR, "validator", "validator");
        machines.eventually(VALIDATOR, IN_FILES + "statemesh chain zones list");
        machines.run(
                VALIDATOR,
                IN_FILES + "statemesh chain publish network.json --arbiter 0x" + "12".repeat(20)
                        + " --stablecoin $(statemesh settlement test-dollars --key owner.key)");
        machines.refuses(
                VALIDATOR, IN_FILES + "statemesh chain join network.json --signer-key owner.key", "already signs as");
    }

    private static void joinAsAFullNode(BareMachines machines) throws IOException {
        machines.powerOn(FULL_NODE, "full-node", "full-node");
        machines.refuses(
                FULL_NODE,
                IN_FILES + "sed s/14400000/14400001/ network.json >other.json; statemesh chain join other.json",
                "is not the network file that its peers use");
        machines.run(FULL_NODE, "test ! -e /etc/statemesh/validator.json; test ! -e /var/lib/statemesh/validator");
        assertThat(machines.run(FULL_NODE, "statemesh chain join /srv/network.json"))
                .contains("full node");
        machines.eventually(FULL_NODE, IN_FILES + "statemesh chain block 2");
        machines.refuses(FULL_NODE, "statemesh chain join /srv/other.json", "describes another chain");
        machines.powerOff(FULL_NODE);
    }

    private static void createTheZone(BareMachines machines) throws IOException {
        machines.powerOn(CONTROL, "control-1", "control-1");
        machines.run(CONTROL, CREATE);
        String owner = machines.run(CONTROL, "statemesh chain account --key /srv/owner.key");
        machines.run(CONTROL, CREATE);
        assertThat(machines.run(CONTROL, "statemesh chain account --key /srv/owner.key"))
                .as("the owner's account after a repetition")
                .isEqualTo(owner);
        machines.powerOn(NODE, "node-5", "node-5");
        machines.run(CONTROL, IN_FILES + """
                statemesh zone invite node-5.invitation --name node-5
                statemesh chain send $(statemesh chain keys new node-5.key --unencrypted) 1000 --key owner.key
                """);
        assertThat(machines.run(NODE, BareZone.NODE_JOIN + " 2>&1")).contains("registered as node-5 in z");
    }

    private static void payForAnApplication(BareMachines machines) {
        machines.run(CONTROL, IN_FILES + """
                statemesh wallet send $(statemesh chain keys new wallet.key --unencrypted) 50 --key owner.key
                statemesh wallet deposit 25 --key wallet.key
                statemesh bill link --key wallet.key
                """);
        new BareZone(machines).deploy(CONTROL, "statemesh", "shop", "");
        machines.eventually(
                CONTROL, "statemesh wallet balance --key /srv/wallet.key -o json | grep -E '\"heldMicros\" *: *[1-9]'");
    }

    private static void replicateTheLedger(BareMachines machines) throws IOException {
        machines.run(CONTROL, "statemesh zone backup /srv/join.age --no-images");
        machines.powerOn(SECOND_CONTROL, "control-2", "control-2");
        machines.run(SECOND_CONTROL, "statemesh zone join /srv/join.age --address 192.0.2.4" + BareMachines.BINARIES);
        machines.eventually(
                SECOND_CONTROL, "/var/lib/statemesh/zone/postgres/patronictl list | grep 'control-2.*Sync Standby'");
        machines.run(CONTROL, "systemctl stop statemesh-billing statemesh-postgres");
        machines.eventually(
                SECOND_CONTROL,
                "statemesh wallet balance --key /srv/wallet.key -o json | grep -E '\"heldMicros\" *: *[1-9]'");
        machines.eventually(SECOND_CONTROL, "statemesh chain zones list -o wide | grep -F 192.0.2.4");
    }
}
