// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneLimitsTest {
    private static final InetAddress CLIENT = InetAddress.ofLiteral("192.0.2.1");
    private static final List<BucketUsage> USAGE = List.of(new BucketUsage(7, 1000));

    private long nowMillis = 1_000_000;

    private Buckets router(int peers) {
        Buckets buckets = new Buckets(() -> Instant.ofEpochMilli(nowMillis), 1);
        buckets.setPeers(peers);
        return buckets;
    }

    /** One client spreads its requests over all routers for 100 seconds. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # routers, limit per second, burst, milliseconds between requests, fewest and most admitted
            3, 100, 100,   1, 10000, 10200
            8, 100, 100,   1,  9900, 10200
            3,   1,  10,   1,   100,   115
            3, 100,   1,   1,  7000, 10200
            3, 100, 100,  11,  9091,  9091
            2,  10,   1, 150,   667,   667
            """)
    void zoneAdmitsAboutTheLimit(int size, int perSecond, int burst, int gapMillis, int fewest, int most) {
        List<Buckets> routers =
                Stream.generate(() -> router(size - 1)).limit(size).toList();
        int admitted = 0;
        for (int millis = 0; millis < 100_000; millis++, nowMillis++) {
            if (millis % gapMillis == 0
                    && routers.get(millis / gapMillis % size).take(1, CLIENT, Rate.ofZone(perSecond, burst)) == 0) {
                admitted++;
            }
            for (int i = 0; i < size; i++) {
                if ((millis + 37L * i) % LimitSharing.PERIOD.toMillis() == 0) {
                    Buckets sender = routers.get(i);
                    List<BucketUsage> usage = sender.takeUsage();
                    routers.stream()
                            .filter(each -> !each.equals(sender))
                            .forEach(each -> usage.forEach(each::addUsage));
                }
            }
        }
        assertThat(admitted).isBetween(fewest, most);
    }

    @Test
    void reportIsBoundedKeepsTotalsAndIsNotPassedOn() {
        Buckets sender = router(1);
        Buckets receiver = router(1);
        Rate bytes = Rate.ofZone(1000, 1000);
        for (long subject = 0; subject < 10_000; subject++) {
            sender.take(subject, CLIENT, Rate.ofZone(1, 1));
        }
        sender.charge(-1, bytes, 3000);
        sender.take(-2, ClientRates.CONNECTIONS);

        List<BucketUsage> usage = sender.takeUsage();
        usage.forEach(receiver::addUsage);

        assertThat(usage).hasSize(UnsentUsage.MAX_BUCKETS + 1);
        assertThat(receiver.charge(-1, bytes, 0)).isEqualTo(1_900_000_000L);
        assertThat(receiver.takeUsage()).isEmpty();
    }

    @Test
    void onlyAnIntactAndRecentDatagramOfAPeerCountsAndOnlyOnce() {
        UsageDatagrams sender = new UsageDatagrams(new byte[32], 1);
        UsageDatagrams receiver = new UsageDatagrams(new byte[32], 2);
        byte[] datagram = sender.seal(USAGE, nowMillis);
        for (int i = 0; i < datagram.length; i++) {
            byte[] changed = datagram.clone();
            changed[i] ^= 1;
            assertThat(receiver.open(changed, nowMillis)).isEmpty();
            assertThat(receiver.open(Arrays.copyOf(datagram, i), nowMillis)).isEmpty();
        }
        assertThat(sender.open(datagram, nowMillis)).isEmpty();
        assertThat(receiver.open(datagram, nowMillis)).contains(USAGE);
        assertThat(receiver.open(datagram, nowMillis)).isEmpty();
        assertThat(receiver.open(datagram, nowMillis + 3 * UsageDatagrams.MAX_SKEW_MILLIS))
                .isEmpty();
    }

    @Test
    void largeZoneIsSplitIntoGroupsOnWhichTheirMembersAgree() {
        List<InetAddress> routers = IntStream.range(0, 100)
                .mapToObj(i -> InetAddress.ofLiteral("192.0.2." + i))
                .toList();
        PeerGroup group = PeerGroup.of(routers, CLIENT::equals);

        assertThat(group.others())
                .hasSize(PeerGroup.MAX_ROUTERS - 1)
                .allSatisfy(peer -> assertThat(PeerGroup.of(routers.reversed(), peer.getAddress()::equals)
                                .others())
                        .contains(group.own()));
        assertThat(PeerGroup.of(List.of(CLIENT), CLIENT::equals)).isEqualTo(PeerGroup.NONE);
    }
}
