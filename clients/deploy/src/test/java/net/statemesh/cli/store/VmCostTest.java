// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.price.Reservation;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

class VmCostTest {
    @Test
    void machineIsPricedWithItsRunnerAndVolumes() throws IOException {
        VmSpec spec = Json.standard().readValue("""
                {"cpus": 2, "memory": "1Gi", "disks": [{"name": "root", "size": "10Gi"}]}
                """, VmSpec.class);

        ApplicationSpec application = VmCost.application(spec, spec.disks(), false);

        assertThat(Reservation.perReplica(application).times(application.replicas()))
                .isEqualTo(new Reservation(2000, 1024 + 4 + 256, 0, 0));
        assertThat(application.volumes())
                .extracting(volume -> Quantities.bytes(volume.size()))
                .containsExactly(spec.disks().getFirst().volumeBytes());
    }
}
