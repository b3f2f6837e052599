// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.evm.type.Address;
import net.statemesh.join.client.EnrollmentClient;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.ZoneProfile;
import org.junit.jupiter.api.Test;

class OpenZoneTest {
    private static final String ENDPOINT = "enroll://192.0.2.1:7443/" + "a".repeat(64);
    private static final Allocatable MACHINE = new Allocatable(4000, 8L << 30);
    private static final Messages.Terms TERMS = new Messages.Terms(
            new ZoneProfile(
                    "eu-1",
                    "10.32.0.0/11",
                    "",
                    List.of(new ZoneProfile.Control("192.0.2.1", "10.32.0.1")),
                    "registry:5000",
                    List.of()),
            "",
            OpenTerms.DEFAULT,
            new PriceList(Prices.DEFAULT.with(Prices.parse("prices", "cpu=0.01 memory=0.00125")), 1000, 3600).data(),
            new Messages.Utilization(0.9, 0.25, 10, 2),
            Instant.EPOCH);

    @Test
    void onlyLiveZonesWithAnEnrollmentEndpointAreCandidates() {
        RegistryEntry open = entry("eu-1", "europe", true, ENDPOINT);
        List<RegistryEntry> zones = List.of(
                open,
                entry("eu-2", "europe", true),
                entry("eu-3", "europe", false, ENDPOINT),
                entry("us-1", "america", true, ENDPOINT));

        assertThat(OpenZone.candidates(zones, "", "europe")).containsExactly(open);
        assertThat(OpenZone.candidates(zones, "eu-1", "")).containsExactly(open);
        assertThatThrownBy(() -> OpenZone.candidates(zones, "eu-2", ""))
                .hasMessageContaining("no open zone named 'eu-2'");
    }

    @Test
    void aZoneMustBeNearAndHaveTheNameOfItsEntry() {
        EnrollmentClient client = new EnrollmentClient(List.of(), List.of(), Clock.systemUTC());

        assertThat(new OpenZone("eu-1", client, TERMS, 100).requireSuitable().name())
                .isEqualTo("eu-1");
        assertThatThrownBy(new OpenZone("eu-1", client, TERMS, 101)::requireSuitable)
                .hasMessageContaining("101 ms; the zone accepts at most 100 ms");
        assertThatThrownBy(new OpenZone("eu-2", client, TERMS, 1)::requireSuitable)
                .hasMessageContaining("leads to the zone eu-1");
    }

    @Test
    void aMachineOffersWhatItCanProveUnlessTheOperatorChooses() {
        assertThat(cpu(MACHINE, Allocatable.LARGEST, 50_000)).isEqualTo(2000);
        assertThat(cpu(MACHINE, Allocatable.LARGEST, 300_000)).isEqualTo(4000);
        assertThat(cpu(MACHINE, new Allocatable(3000, 1L << 30), 50_000)).isEqualTo(3000);
        assertThat(cpu(Allocatable.LARGEST, Allocatable.LARGEST, 100_000)).isEqualTo(16_000);
        assertThatThrownBy(() -> cpu(MACHINE, Allocatable.LARGEST, 1000)).hasMessageContaining("can prove 40m CPU");
    }

    @Test
    void earningsFollowTheDemandForUnvouchedNodesAfterTheFee() {
        List<String> lines = new ArrayList<>();
        new OpenOffer(TERMS, MACHINE).describe(BigInteger.TEN.pow(16), 3600, (_, text) -> lines.add(text));

        assertThat(String.join("\n", lines))
                .contains(
                        "up to 7.2 MESH",
                        "measured, about $8.10 in 30 days at that demand, and $32.40 if fully reserved");
    }

    private static long cpu(Allocatable machine, Allocatable limit, long speed) {
        return OpenOffer.of(TERMS, machine, limit, () -> speed).size().cpuMillis();
    }

    private static RegistryEntry entry(String name, String region, boolean isLive, String... endpoints) {
        return new RegistryEntry(name, region, Address.ZERO, isLive, List.of(endpoints), List.of());
    }
}
