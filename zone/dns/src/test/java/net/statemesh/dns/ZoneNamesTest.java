// SPDX-License-Identifier: Apache-2.0
package net.statemesh.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ZoneNamesTest {
    @Test
    void aReplicaKeepsANameUntilItsLastServiceIsRemoved() {
        ZoneNames names = ZoneNames.of(List.of(service("web", "10.0.0.1"), service("admin", "10.0.0.1")));
        assertThat(names.pointer("10.0.0.1")).contains("10-0-0-1.admin.team");

        names.replace(List.of(service("admin", "10.0.0.1")), List.of());
        assertThat(names.service("team", "admin")).isEmpty();
        assertThat(names.pointer("10.0.0.1")).contains("10-0-0-1.web.team");

        names.replace(List.of(service("web", "10.0.0.1")), List.of(service("web", "10.0.0.2")));
        assertThat(names.pointer("10.0.0.1")).isEmpty();
        assertThat(names.all()).containsExactly(service("web", "10.0.0.2"));
    }

    private static ServiceNames service(String name, String replica) {
        return new ServiceNames(
                "team", name, List.of(), "", List.of(), List.of(new ServiceNames.Endpoint(replica, "", List.of())));
    }
}
