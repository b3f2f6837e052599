// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.evm.type.Address;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.WireGuardSecret;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistrationTest {
    private static final Address OWNER = Address.ofHex("0x" + "11".repeat(20));
    private static final Ipv4Range TAKEN = Ipv4Range.of("10.129.0.0/16");
    private static final ZoneRegistry REGISTRY = new ZoneRegistry(
            List.of(new RegistryEntry("europe", "", OWNER, true, List.of(), List.of())),
            List.of(new RegistryEntry("a", "europe", OWNER, true, List.of(), List.of(RegionRanges.mapped(TAKEN)))));

    private final Registration registration = new Registration(REGISTRY, OWNER);

    @Test
    void rangesNeverOverlapUntilThePoolIsExhausted() {
        List<Ipv4Range> lan = List.of(Ipv4Range.of("10.200.1.0/24"));
        List<Ipv4Range> used = new ArrayList<>(List.of(TAKEN, lan.getFirst()));
        for (int i = 0; i < 30; i++) {
            Ipv4Range range = registration
                    .addZone("europe", "zone-" + i, false, Optional.empty(), lan)
                    .range();
            assertThat(used).noneMatch(range::overlaps);
            used.add(range);
        }

        assertThatThrownBy(() -> registration.addZone("europe", "last", false, Optional.empty(), lan))
                .hasMessageContaining("no free /14");
    }

    @ParameterizedTest
    @CsvSource({
        "europe,b,10.128.0.0/14,overlaps 10.129.0.0/16 of zone a",
        "europe,a,10.140.0.0/14,is registered with the range",
        "india,a,10.129.0.0/16,belongs to region europe",
        "a,b,10.140.0.0/14,the same name",
        "india,europe,10.140.0.0/14,the same name",
        "Europe,b,10.140.0.0/14,is not accepted"
    })
    void aConflictIsRefusedBeforeAnyCall(String region, String zone, String range, String message) {
        assertThatThrownBy(() -> registration.addZone(
                        region, zone, true, Optional.of(ZoneAddresses.parse("range", range)), List.of()))
                .hasMessageContaining(message);
        assertThat(registration.calls()).isEmpty();
    }

    @Test
    void aRegisteredZoneKeepsItsRangeAndStaysLive() {
        assertThat(registration
                        .addZone("europe", "a", false, Optional.empty(), List.of())
                        .range())
                .isEqualTo(TAKEN);
        assertThat(registration.calls()).isEmpty();
    }

    @Test
    void onlyTheOwnerPublishesAGateway() {
        GatewayEndpoint gateway = new GatewayEndpoint(
                Ipv4Range.of("192.0.2.1"),
                1,
                SigningKey.generate().zoneKey(),
                WireGuardSecret.generate().publicKey());

        assertThatThrownBy(() -> new Registration(REGISTRY, Address.ZERO).publish("a", gateway))
                .hasMessageContaining("belongs to " + OWNER);
    }

    @Test
    void candidatesFillTheEndpointsThatOthersLeaveFree() {
        GatewayEndpoint gateway = new GatewayEndpoint(
                Ipv4Range.of("192.0.2.1"),
                1,
                SigningKey.generate().zoneKey(),
                WireGuardSecret.generate().publicKey());
        List<GatewayEndpoint> eight = IntStream.rangeClosed(1, 8)
                .mapToObj(host -> gateway.at(Ipv4Range.of("192.0.2." + host)))
                .toList();
        List<String> endpoints = Stream.concat(
                        Stream.of("https://a.test"), eight.stream().limit(7).map(GatewayEndpoint::toString))
                .toList();
        RegistryEntry entry = new RegistryEntry("a", "europe", OWNER, true, endpoints, List.of());

        assertThat(ZoneEntry.of(entry).addresses()).hasSize(7).startsWith(gateway.address());
        assertThat(Registration.gatewayUpdate(entry, eight)).isEmpty();
        assertThat(Registration.gatewayUpdate(entry, eight.reversed())).hasSize(1);
    }
}
