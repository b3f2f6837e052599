// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores a scheduled backup on a new machine, with the commands of the runbook that the package installs. */
@Tag("machines")
class RestoreMachinesTest {
    private static final Pattern SHELL_BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");
    private static final String RESTORE = "statemesh zone restore s3://backups/eu-1";
    private static final int NODE = 5;

    @Test
    @Timeout(3600)
    void runbookRestoresAScheduledBackupOnANewMachine(@TempDir Path work) throws IOException {
        try (BareMachines machines = new BareMachines(work)) {
            createZoneWithABackup(machines);
            machines.powerOff(1);
            machines.powerOn(1, "spare", "spare");

            String output = machines.run(1, BareBucket.ENDPOINT + commandsOfTheRunbook(machines));

            assertThat(output).contains("ADDRESS", "192.0.2.1");
            assertThat(machines.run(1, "kubectl get secret kept -o jsonpath={.data.key} | base64 -d"))
                    .isEqualTo("value");
            assertThat(machines.attempt(1, "statemesh bill -o json")
                            .json()
                            .findPath("creditMicros")
                            .asLong())
                    .isBetween(4_900_000L, 5_000_000L);
            machines.eventually(1, "statemesh status; " + BareZone.request(1, "web"));
            new BareZone(machines).deploy(1, "statemesh", "restored", "");
        }
    }

    private static void createZoneWithABackup(BareMachines machines) throws IOException {
        BareZone zone = new BareZone(machines);
        machines.powerOn(1, "control-1", "first");
        machines.run(1, BareZone.CREATE);
        zone.invite(NODE);
        machines.run(NODE, BareZone.NODE_JOIN);
        machines.eventually(1, "statemesh bill credit 5 --reason Trial --id trial");
        machines.run(1, "kubectl create secret generic kept --from-literal=key=value");
        BareBucket.start(machines);
        zone.deploy(1, "statemesh", "web", "");
        machines.run(1, BareBucket.KEYS + "statemesh zone backup s3://backups/eu-1 --schedule @daily");
        machines.eventually(1, "statemesh zone backup --status -o json | grep lastSuccess");
    }

    private static String commandsOfTheRunbook(BareMachines machines) {
        String section =
                machines.run(1, "sed -n '/^### Restore from a bucket/,/^## /p' /usr/share/doc/statemesh/runbook.md");
        assertThat(section).contains(RESTORE + "\n", "AWS_ENDPOINT_URL", "--binaries DIR", "--nodes");
        return SHELL_BLOCK
                .matcher(section)
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining())
                .replace(RESTORE + "\n", RESTORE + " --nodes node-" + NODE + BareMachines.BINARIES + "\n");
    }
}
