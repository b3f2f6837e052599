// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BucketsTest {
    private static final Rate ONE = new Rate(1, 1);

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final Buckets buckets = new Buckets(() -> now, 7);

    @Test
    void neverLetsMoreThroughThanBurstAndRate() {
        Random random = new Random(1);
        Rate rate = new Rate(30, 100);
        int passed = 0;
        for (int millis = 0; millis < 60_000; millis++) {
            now = now.plusMillis(1);
            for (int i = random.nextInt(3); i > 0; i--) {
                passed += buckets.take(1, rate) == 0 ? 1 : 0;
            }
        }
        assertThat(passed).isBetween(100 + 30 * 60 - 2, 100 + 30 * 60);
    }

    @Test
    void clientThatFloodsWithFramesAgainGetsNoNewConnection() {
        ClientRates rates = new ClientRates(buckets);
        InetAddress client = InetAddress.ofLiteral("192.0.2.1");

        rates.abused(client);
        assertThat(rates.mayShakeHands(client)).isTrue();
        rates.abused(client);
        rates.abused(client);
        assertThat(rates.mayShakeHands(client)).isFalse();
        now = now.plusSeconds(4);
        assertThat(rates.mayShakeHands(client)).as("the debt is not paid").isFalse();
        now = now.plusSeconds(1);
        assertThat(rates.mayShakeHands(client)).isTrue();
    }

    @Test
    void millionAddressesDoNotFreeOneThatIsFarOverItsLimit() throws UnknownHostException {
        Rate rate = new Rate(1, 10);
        InetAddress eager = InetAddress.ofLiteral("192.0.2.1");
        IntStream.range(0, 10).forEach(_ -> buckets.take(1, eager, rate));
        for (int i = 0; i < 1_000_000; i++) {
            assertThat(buckets.take(
                            1,
                            InetAddress.getByAddress(
                                    ByteBuffer.allocate(4).putInt(i).array()),
                            rate))
                    .isZero();
        }

        assertThat(buckets.take(1, eager, rate)).isPositive();
    }

    @Test
    void ownerOfManyIpv6NetworksHasOnlyAFewTimesTheLimit() {
        assertThat(IntStream.range(0, 1 << 16)
                        .filter(i -> buckets.take(1, InetAddress.ofLiteral("2001:db8:1:%x::1".formatted(i)), ONE) == 0))
                .hasSize(16);
    }

    @Test
    void clockThatIsSetBackMakesNoDebtOfNothing() {
        ClientRates rates = new ClientRates(buckets);
        InetAddress client = InetAddress.ofLiteral("192.0.2.1");
        assertThat(rates.mayShakeHands(client)).isTrue();
        now = now.minus(Duration.ofDays(1));
        rates.mayShakeHands(client);

        now = now.plusSeconds(1);

        assertThat(rates.mayShakeHands(client)).isTrue();
    }

    @Test
    void clockThatIsSetBackLocksNobodyOut() {
        buckets.take(1, ONE);
        now = now.minus(Duration.ofDays(1));
        assertThat(buckets.take(1, ONE)).isEqualTo(1_000_000_000);

        now = now.plusSeconds(1);
        assertThat(buckets.take(1, ONE)).isZero();
    }

    @Test
    void bytesBeyondTheBurstAreOwed() {
        Rate rate = new Rate(1000, 1000);

        assertThat(buckets.charge(1, rate, 3500)).isEqualTo(2_500_000_000L);
        now = now.plusSeconds(2);
        assertThat(buckets.charge(1, rate, 0)).isEqualTo(500_000_000);
    }
}
