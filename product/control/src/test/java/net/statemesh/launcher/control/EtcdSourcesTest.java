// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EtcdSourcesTest {
    @Test
    void onlyMembersAndMachinesThatAreJoiningAreAllowed() {
        Instant deadline = Instant.parse("2027-01-01T00:00:00Z");
        List<ControlMember> members = List.of(new ControlMember("c1", 1, "192.0.2.1", "10.32.0.1"));
        EtcdSources sources = new EtcdSources(Map.of(
                "192.0.2.1",
                "192.0.2.11",
                "192.0.2.2",
                "192.0.2.12",
                "192.0.2.2.joining-until",
                deadline.toString(),
                "192.0.2.3",
                "192.0.2.13",
                "extra",
                "192.0.2.99, 192.0.2.256, gateway"));

        assertThat(sources.allowed(members, deadline.minusSeconds(1)))
                .containsExactly("192.0.2.1", "192.0.2.11", "192.0.2.12", "192.0.2.2", "192.0.2.99");
        assertThat(sources.allowed(members, deadline)).containsExactly("192.0.2.1", "192.0.2.11", "192.0.2.99");
    }
}
