// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static net.statemesh.contracts.TowerWorld.REGION;
import static net.statemesh.contracts.TowerWorld.REGISTRAR;
import static net.statemesh.contracts.TowerWorld.ZONE;
import static net.statemesh.contracts.TowerWorld.operator;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import net.statemesh.contracts.RegistryEntry.Kind;
import net.statemesh.contracts.RegistryEntry.Range;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryTest {
    private static final Address OWNER = operator(1);

    private final TowerWorld world = new TowerWorld(TowerWorld.rules(0, 2));

    @BeforeEach
    void createTwoZones() {
        world.administer(RegistryCalls.createZone(ZONE, REGION), RegistryCalls.createZone("eu-2", REGION));
    }

    private String send(Address sender, Bytes... calls) {
        return world.network.errorOf(sender, ContractsV2.REGISTRY, Word.ZERO, RegistryCalls.multicall(List.of(calls)));
    }

    private static Bytes range(String zone, long network, int prefixBits) {
        return RegistryCalls.setRanges(Kind.ZONE, zone, List.of(new Range(BigInteger.valueOf(network), prefixBits)));
    }

    @Test
    void zoneOwnerAndRegionOwnerHaveSeparatePermissions() {
        assertThat(send(OWNER, RegistryCalls.acceptOwnership(Kind.ZONE, ZONE))).isEqualTo("NotAuthorized");
        world.administer(RegistryCalls.offerOwnership(Kind.ZONE, ZONE, OWNER));
        assertThat(send(OWNER, RegistryCalls.acceptOwnership(Kind.ZONE, ZONE))).isEmpty();

        for (Bytes call : List.of(
                RegistryCalls.admit(ZONE, "a", OWNER),
                RegistryCalls.revoke(ZONE, OWNER),
                RegistryCalls.setEndpoints(Kind.ZONE, ZONE, List.of("https://a")),
                RegistryCalls.offerOwnership(Kind.ZONE, ZONE, REGISTRAR))) {
            assertThat(List.of(send(REGISTRAR, call), send(OWNER, call))).containsExactly("NotAuthorized", "");
        }
        for (Bytes call : List.of(
                RegistryCalls.createRegion("asia"),
                RegistryCalls.createZone("eu-3", REGION),
                RegistryCalls.setLive(ZONE, true),
                range(ZONE, 0x100, 120))) {
            assertThat(List.of(send(OWNER, call), send(REGISTRAR, call))).containsExactly("NotAuthorized", "");
        }
        assertThat(world.registry.entries(Kind.REGION))
                .extracting(RegistryEntry::isLive)
                .containsExactly(true, false);
    }

    @Test
    void usersCannotMakeTheCallsOfTheSystem() {
        assertThat(send(REGISTRAR, RegistryCalls.ABI.call("adopt", "x"))).isEqualTo("NotAuthorized");
        assertThat(send(REGISTRAR, RegistryCalls.ABI.call("enroll", ZONE, "a", OWNER, OWNER)))
                .isEqualTo("NotAuthorized");
        assertThat(send(REGISTRAR, RegistryCalls.ABI.call("migrate", OWNER, List.of())))
                .isEqualTo("OnlySystem");
    }

    @ParameterizedTest
    @CsvSource({
        "0x100, 120, RangeOverlaps",
        "0x1ff, 128, RangeOverlaps",
        "0, 0, RangeOverlaps",
        "0x201, 120, BadRange",
        "0x200, 129, BadRange",
        "0x200, 120, ''",
        "0, 120, ''"
    })
    void zonesOfARegionHaveDisjointRanges(long network, int prefixBits, String error) {
        world.administer(range(ZONE, 0x100, 121), range(ZONE, 0x100, 120));

        assertThat(send(REGISTRAR, range("eu-2", network, prefixBits))).isEqualTo(error);
    }

    @Test
    void namesAreUniqueAndTextIsPrintable() {
        world.administer(RegistryCalls.admit(ZONE, "a", OWNER), RegistryCalls.admit(ZONE, "a", OWNER));

        assertThat(send(REGISTRAR, RegistryCalls.admit(ZONE, "a", REGISTRAR))).isEqualTo("AlreadyAdmitted");
        assertThat(send(REGISTRAR, RegistryCalls.admit(ZONE, "b", OWNER))).isEqualTo("AlreadyAdmitted");
        assertThat(send(REGISTRAR, RegistryCalls.createZone(ZONE, REGION))).isEqualTo("AlreadyExists");
        assertThat(send(REGISTRAR, RegistryCalls.setRegion(ZONE, REGION))).isEqualTo("RegionIsFixed");
        assertThat(send(REGISTRAR, RegistryCalls.setEndpoints(Kind.ZONE, ZONE, List.of("\033[2J"))))
                .isEqualTo("BadEndpoint");
    }
}
