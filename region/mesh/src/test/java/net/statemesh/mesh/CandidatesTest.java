// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.mesh.distribution.Location;
import net.statemesh.mesh.lab.Grants;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.state.MeshConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CandidatesTest {
    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, 192.168.1.7, true",
        "192.0.2.2, 192.168.1.7, false",
        "192.0.2.1, 127.0.0.1, false",
        "192.0.2.1, 169.254.0.9, false",
        "192.0.2.1, 10.32.0.5, false",
        "192.0.2.1, example.org, false"
    })
    void reportedAddressCountsOnlyIfItIsAHostBehindTheSameNat(String observed, String reported, boolean tried) {
        MeshConfig config = Grants.config(Grants.node(1), SigningKey.generate().zoneKey(), List.of());
        Location own = new Location(new Endpoint("192.0.2.1", 1), new Endpoint("192.168.1.2", 1));
        Location peer = new Location(new Endpoint(observed, 2), new Endpoint(reported, 1));
        assertThat(Candidates.ofNode(config, List.of(own), List.of(peer)))
                .isEqualTo(tried ? List.of(peer.local(), peer.observed()) : List.of(peer.observed()));
    }
}
