// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.lab.Grants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MembershipTest {
    private final SigningKey key = SigningKey.generate();
    private final Grant one = Grants.node(1);
    private final Grant two = Grants.node(2);
    private final Membership both = new Membership(5, List.of(one, two), Set.of());
    private final Membership revoked = new Membership(6, List.of(one), Set.of(two.id()));

    @Test
    void changeAddsReplacesAndRevokes() throws IOException {
        Membership next = new Membership(
                9, List.of(one.withKey(WireGuardSecret.generate().publicKey()), Grants.node(3)), Set.of(two.id()));
        assertThat(SignedUpdate.between(both, next, key).applyTo(both, key.zoneKey()))
                .isEqualTo(next);
        assertThat(SignedUpdate.between(both, revoked, key).payload()).doesNotContain(one.name());
    }

    @Test
    void replayUndoesNeitherARemovalNorARevocation() throws IOException {
        Membership replayed = SignedUpdate.between(Membership.EMPTY, both, key).applyTo(revoked, key.zoneKey());
        assertThat(revoked.advance(replayed)).isEqualTo(revoked);
        assertThat(new Membership(6, List.of(one), Set.of()).advance(replayed).grants())
                .containsExactly(one);
    }

    @Test
    void restoredZoneCannotUndoARevocationButCanAdmitAgain() {
        Membership restored = revoked.advance(new Membership(1_000, both.grants(), Set.of()));
        assertThat(restored.grants()).containsExactly(one);
        Grant again = Grants.node(two.name(), 3, two.wireGuardKey());
        assertThat(restored.advance(new Membership(1_001, List.of(two, again), Set.of()))
                        .grants())
                .containsExactly(again);
    }

    @Test
    void foreignAlteredAndMisplacedUpdatesAreRejected() {
        SignedUpdate update = SignedUpdate.between(both, revoked, key);
        assertThatThrownBy(() -> update.applyTo(both, SigningKey.generate().zoneKey()))
                .hasMessageContaining("not signed");
        assertThatThrownBy(() -> new SignedUpdate(update.payload().replace("id-2", "id-1"), update.signature())
                        .applyTo(both, key.zoneKey()))
                .hasMessageContaining("not signed");
        assertThatThrownBy(() -> update.applyTo(revoked, key.zoneKey())).hasMessageContaining("based on version 5");
    }

    @Test
    void conflictingGrantsLoseToEstablishedOnes() {
        Grant wide = new Grant(
                "a",
                "wide",
                "",
                Grants.node(3).wireGuardKey(),
                Ipv4Range.of("10.32.0.3"),
                Ipv4Range.of("10.33.0.0/16"),
                MemberRole.NODE,
                null);
        List<Grant> grants = List.of(
                wide,
                Grants.node("clone", 0, one.wireGuardKey()),
                Grants.node(one.name(), 4, wide.wireGuardKey()),
                one);
        List<String> rejected = new ArrayList<>();
        assertThat(Conflicts.resolve(both, new Membership(6, grants, Set.of(two.id())), rejected::add))
                .isEqualTo(revoked);
        assertThat(String.join("\n", rejected))
                .contains("10.33.0.0/16 overlaps 10.33.1.0/24 of node-1", "same WireGuard key", "same name");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "host", "host:0", "host:65536", "a b:1", "::1:80", "[fe80::1%1]:80", "192.0.2.1:1 remove"})
    void malformedEndpointIsRejected(String text) {
        assertThatThrownBy(() -> Endpoint.parse(text)).hasMessageContaining("endpoint");
    }

    @Test
    void keyOfLowOrderProvesNothing() {
        assertThatThrownBy(() -> WireGuardSecret.generate().proof(new WireGuardKey("A".repeat(43) + "="), "node"))
                .hasMessageContaining("low order");
    }
}
