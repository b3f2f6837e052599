// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two CPUs carry four control machines only if the network has one validator, and its second zone one node. */
@Tag("machines")
class NetworkFailoverTest {
    @Test
    void aZoneOutlivesEachOfItsControlMachines() throws IOException, InterruptedException {
        try (Setup setup = NetworkJourney.start("--validators=1")) {
            setup.admin().ok("dev", "node", "kill", "node-2", "--data=" + setup.secondZone());
            ControlMachineLosses losses = new ControlMachineLosses(setup.customer(Capability.FAILOVER));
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
