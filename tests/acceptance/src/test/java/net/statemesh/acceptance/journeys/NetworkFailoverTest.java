// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two CPUs carry four control machines only if the network has one validator. The second zone has one node, and runs only while the test
 * checks calls between the zones.
 */
@Tag("machines")
@Tag("soak")
class NetworkFailoverTest {
    @Test
    void aZoneOutlivesEachOfItsControlMachines() throws IOException, InterruptedException {
        try (Setup setup = NetworkJourney.start("--validators=1");
                ZoneCpu secondZone = new ZoneCpu(setup.secondZone())) {
            setup.admin().ok("dev", "node", "kill", "node-2", "--data=" + setup.secondZone());
            ControlMachineLosses losses = new ControlMachineLosses(setup.customer(Capability.FAILOVER), secondZone);
            try {
                losses.perform();
                losses.finish();
            } catch (RuntimeException | AssertionError e) {
                System.out.println(setup.logs(List.of("postgres", "billing", "etcd", "kube-apiserver", "supervisor")));
                throw e;
            }
        }
    }
}
