// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.region.RegionalHosts;
import net.statemesh.api.route.Refused;
import net.statemesh.ingress.route.ApplicationRoutes.PathClaim;
import org.junit.jupiter.api.Test;

class RegionalRoutesTest {
    private static final String GENERATED = "shop-abcde.eu-1.test";
    private static final String REGIONAL = "shop-id.europe.test";
    private static final List<RegionalHosts.Relay> RELAYS = List.of(
            new RegionalHosts.Relay("10.128.0.1", 24_000, 80), new RegionalHosts.Relay("10.128.0.1", 24_001, 81));

    @Test
    void theOtherZoneServesOnlyWithoutALocalReplica() {
        assertThat(served(claim(new Endpoint("10.128.4.2", 80, "shop-1")))).containsExactly("10.128.4.2:80");
        assertThat(served(claim())).containsExactly("10.128.0.1:24000");
    }

    @Test
    void aRefusedPathIsNotForwarded() {
        assertThat(served(claim().with(Handling.refusing(Entrypoint.Protocol.HTTP, Refused.Extent.PATH, null))))
                .isEmpty();
    }

    private static PathClaim claim(Endpoint... endpoints) {
        return new PathClaim(GENERATED, "/", false, 80, Balancing.of(Map.of()), List.of(endpoints));
    }

    private static Stream<String> served(PathClaim claim) {
        ApplicationRoutes own = new ApplicationRoutes("team", "shop", 1, List.of(claim), claim.endpoints());
        Map<String, Collection<ApplicationRoutes>> claimants =
                Map.of(GENERATED, List.of(own), REGIONAL, List.of(RegionalRoutes.of(REGIONAL, RELAYS, own, GENERATED)));
        return HostPaths.of(REGIONAL, claimants::get).stream()
                .flatMap(path -> path.claim().endpoints().stream())
                .map(Endpoint::toString);
    }
}
