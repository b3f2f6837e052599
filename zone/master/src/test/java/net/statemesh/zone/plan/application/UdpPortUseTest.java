// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationStatus;
import org.junit.jupiter.api.Test;

class UdpPortUseTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant NEXT_DAY = Instant.parse("2026-01-02T00:00:00Z");

    private static List<Application> game() {
        Application game = new Application();
        game.setMetadata(new ObjectMetaBuilder().withNamespace("games").build());
        game.setStatus(ApplicationStatus.pending("aaaaa").withUdpPorts(Map.of("7777", 20_000)));
        return List.of(game);
    }

    @Test
    void portRestsForADayBeforeAnotherProjectGetsIt() {
        UdpPortUse held = UdpPortUse.from(Map.of()).after(game(), T0.minusSeconds(1_000_000));
        UdpPortUse resting = held.after(List.of(), T0);

        assertThat(resting.closedTo("shop")).isEqualTo(Map.of(20_000, NEXT_DAY));
        assertThat(resting.closedTo("games")).isEmpty();
        assertThat(resting.after(List.of(), NEXT_DAY.minusSeconds(1))).isEqualTo(resting);
        assertThat(resting.after(List.of(), NEXT_DAY).ports()).isEmpty();
        assertThat(resting.after(game(), T0)).isEqualTo(held);
    }

    @Test
    void firstFormatIsReadAndWhatIsNoEntryPassedOver() {
        Map<String, String> data = Map.of("20000", "games", "20001", "shop 2026-01-02T00:00:00Z");

        assertThat(UdpPortUse.from(data).toData()).isEqualTo(data);
        assertThat(UdpPortUse.from(data).closedTo("games")).isEqualTo(Map.of(20_001, NEXT_DAY));
        assertThat(UdpPortUse.from(Map.of("note", "x", "20002", "shop tomorrow"))
                        .ports())
                .isEmpty();
    }
}
