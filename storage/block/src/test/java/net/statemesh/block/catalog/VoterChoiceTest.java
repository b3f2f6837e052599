// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VoterChoiceTest {
    private static final long BRIEFLY = 60_000;
    private static final long FOR_GOOD = CopyPlacement.PATIENCE_MILLIS + 1;

    private static Host host(String name, String operator, Host.Use use, long silentMillis) {
        return new Host(name, operator, use, silentMillis, 1, 0, 1, Set.of());
    }

    private static Host silent(String name, long millis) {
        return host(name, name, Host.Use.OPEN, millis);
    }

    private static Host well(String name) {
        return silent(name, 0);
    }

    /** Each set of voters on the way, as the letters of their names. */
    private static List<String> steps(String voters, Host... hosts) {
        return Stream.iterate(List.of(voters.split("")), names -> VoterChoice.next(names, List.of(hosts)))
                .limit(20)
                .map(names -> String.join("", names))
                .distinct()
                .toList();
    }

    @Test
    void growsToThreeAndWithFiveNodesToFive() {
        assertThat(steps("a", well("a"), well("b"), well("c"), well("d"))).containsExactly("a", "ab", "abc");
        assertThat(steps("abc", well("a"), well("b"), well("c"), well("d"), well("e"), well("f")))
                .containsExactly("abc", "abcd", "abcde");
    }

    @Test
    void voterThatRestartsIsWaitedForAndOneThatIsGoneGetsASuccessorFirst() {
        assertThat(steps("abc", silent("a", BRIEFLY), well("b"), well("c"), well("d")))
                .containsExactly("abc");
        assertThat(steps("abc", silent("a", FOR_GOOD), well("b"), well("c"), well("d")))
                .containsExactly("abc", "abcd", "bcd");
        assertThat(steps("abc", silent("a", FOR_GOOD), well("b"), well("c"), host("d", "d", Host.Use.CLOSED, 0)))
                .containsExactly("abc");
    }

    @Test
    void operatorWithoutAVoteComesFirst() {
        assertThat(steps("ab", well("a"), well("b"), host("c", "a", Host.Use.OPEN, 0), well("d")))
                .containsExactly("ab", "abd");
    }

    @Test
    void everyZoneComesToRestAndKeepsAMajorityOnTheWay() {
        Random random = new Random(1);
        for (int run = 0; run < 2_000; run++) {
            List<Host> hosts = IntStream.range(0, random.nextInt(1, 9))
                    .mapToObj(i -> host(
                            "n" + i,
                            "o" + random.nextInt(3),
                            List.of(Host.Use.OPEN, Host.Use.OPEN, Host.Use.CLOSED, Host.Use.LEAVING)
                                    .get(random.nextInt(4)),
                            List.of(0L, 0L, BRIEFLY, FOR_GOOD).get(random.nextInt(4))))
                    .toList();
            List<String> away =
                    hosts.stream().filter(Host::isAway).map(Host::name).toList();
            List<String> voters =
                    hosts.stream().limit(random.nextInt(1, 6)).map(Host::name).toList();
            for (int step = 0; step < 12; step++) {
                List<String> next = VoterChoice.next(voters, hosts);
                if (!next.equals(voters)) {
                    assertThat(Math.abs(next.size() - voters.size())).isOne();
                    assertThat(2 * next.stream().filter(away::contains).count()).isLessThan(next.size());
                }
                voters = next;
            }
            assertThat(VoterChoice.next(voters, hosts)).as("%s", hosts).isEqualTo(voters);
        }
    }
}
