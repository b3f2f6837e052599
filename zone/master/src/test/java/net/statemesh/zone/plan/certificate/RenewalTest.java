// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RenewalTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void noAuthoritySeesMoreThanFiveFailuresInAnHour() {
        for (int authorities = 1; authorities <= 3; authorities++) {
            Duration waited = Duration.ZERO;
            int failures = 0;
            while (waited.toHours() < 1) {
                waited = waited.plus(Renewal.pause(++failures, authorities));
            }
            assertThat(failures).isEqualTo(5 * authorities);
        }
        assertThat(Renewal.pause(100_000, 1)).isEqualTo(Duration.ofHours(6));
    }

    @Test
    void shortLivedCertificateIsRenewedInTime() {
        assertThat(Renewal.byLifetime(T0, T0.plus(Duration.ofHours(150)))).isEqualTo(T0.plus(Duration.ofHours(100)));
    }

    @Test
    void certificatesSpreadOverTheWindow() {
        Instant end = T0.plusSeconds(1000);

        assertThat(Renewal.within(T0, end, BigInteger.valueOf(7_250))).isEqualTo(T0.plusSeconds(250));
        assertThat(Renewal.within(T0, end, BigInteger.valueOf(999))).isBefore(end);
        assertThatThrownBy(() -> Renewal.within(end, T0, BigInteger.ONE)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void authorityIsAskedNeitherAllTheTimeNorNever() {
        assertThat(Renewal.askAgain(T0, Optional.of(T0))).isEqualTo(T0.plusSeconds(60));
        assertThat(Renewal.askAgain(T0, Optional.of(T0.plus(Duration.ofDays(90)))))
                .isEqualTo(T0.plus(Duration.ofDays(1)));
        assertThat(Renewal.askAgain(T0, Optional.empty())).isEqualTo(T0.plus(Duration.ofHours(6)));
    }
}
