// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.NodeStanding.Capacity;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.api.price.Holdback;
import net.statemesh.api.price.Holdback.Conduct;
import net.statemesh.api.price.HoldbackTerms;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates two weeks of 1,000 operators with the real judge, challenge times and holdback. The model favors the cheats:
 * customers buy every granted core at one price, whatever its tier and reputation. Measurements are modeled.
 */
@Tag("slow")
class OperatorsSimulationTest {
    private static final int OPERATORS = 1000;
    private static final int HOURS = 14 * 24;
    private static final int HOUR = 3600;
    private static final Capacity OFFER = new Capacity(8000, 16L << 30, 0, 0);
    private static final Judge JUDGE = new Judge(OpenTerms.DEFAULT.probationChallenges());

    /** The reward of a tower per hour, in the price of core-hours. It is not held back. */
    private static final double TOWER_REWARD = 1;

    /** The shares of the offer that one identity has while it cheats, and the share that it then costs its operator. */
    private enum Cheat {
        NONE(1, 1, 1),
        FOURFOLD_CPU(0.25, 1, 0.25),
        FOURFOLD_MEMORY(1, 0.25, 0.25),
        TWO_IDENTITIES(0.5, 0.5, 0.5),
        THROTTLED_PODS(0.4, 1, 0.4),
        STOPPED_PODS(1, 1, 0.1),
        TOWER_WITHOUT_NODE(0, 0, 0.125);

        final double cpu;
        final double memory;
        final double cost;

        Cheat(double cpu, double memory, double cost) {
            this.cpu = cpu;
            this.memory = memory;
            this.cost = cost;
        }
    }

    private enum Timing {
        ALWAYS,
        AFTER_PROMOTION,
        EVERY_OTHER_DAY,
        HALF_OF_THE_HOURS,
        QUARTER_OF_THE_HOURS;

        boolean cheats(int hour, Random random) {
            return switch (this) {
                case ALWAYS -> true;
                case AFTER_PROMOTION -> hour >= 72;
                case EVERY_OTHER_DAY -> hour / 24 % 2 == 1;
                case HALF_OF_THE_HOURS -> random.nextBoolean();
                case QUARTER_OF_THE_HOURS -> random.nextInt(4) == 0;
            };
        }
    }

    private record Strategy(Cheat cheat, Timing timing) {}

    private record Earning(long earnedAt, double amount) {}

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void everyCheatEarnsLessPerRealCoreThanHonesty(long seed) {
        Random random = new Random(seed);
        Strategy honest = new Strategy(Cheat.NONE, Timing.ALWAYS);
        List<Strategy> cheats = Stream.of(Cheat.values())
                .skip(1)
                .flatMap(cheat -> Stream.of(Timing.values()).map(timing -> new Strategy(cheat, timing)))
                .toList();

        Map<Strategy, Double> yields = IntStream.range(0, OPERATORS)
                .mapToObj(i -> i % 5 == 0 ? cheats.get(i / 5 % cheats.size()) : honest)
                .collect(Collectors.groupingBy(
                        strategy -> strategy,
                        Collectors.averagingDouble(strategy -> earningsPerCoreHour(strategy, random))));

        assertThat(yields.get(honest)).isCloseTo(1 + TOWER_REWARD * 1000 / OFFER.cpuMillis(), within(0.01));
        assertThat(cheats).allSatisfy(cheat -> assertThat(yields.get(cheat)).isLessThan(yields.get(honest)));
    }

    private static double earningsPerCoreHour(Strategy strategy, Random random) {
        double speed = random.nextDouble(1, 1.5);
        Assessment node = Assessment.NEW;
        Holdback holdback = Holdback.NEW;
        Deque<Earning> held = new ArrayDeque<>();
        double nextChallenge = 0;
        double paid = 0;
        double coreHours = 0;
        for (int hour = 0; hour < HOURS; hour++) {
            Cheat cheat = strategy.timing().cheats(hour, random) ? strategy.cheat() : Cheat.NONE;
            long end = (hour + 1L) * HOUR;
            boolean isUp = cheat != Cheat.TOWER_WITHOUT_NODE;
            coreHours += cheat.cost * OFFER.cpuMillis() / 1000;
            if (isUp && !node.standing().failing() && node.standing().proven().cpuMillis() > 0) {
                paid += node.standing().failedLatestChallenge() ? 0 : TOWER_REWARD;
                held.add(new Earning(end - HOUR, node.standing().proven().cpuMillis() / 1000.0));
            }
            while (isUp && nextChallenge < hour + 1) {
                node = JUDGE.challenged(
                        node, OFFER, new Judge.Evidence(end, OFFER, measured(cheat, speed, random), 0, ""));
                holdback = holdback.after(end, conduct(node.standing()));
                nextChallenge = Math.max(nextChallenge, hour) + ChallengePlan.delay(random);
            }
            if (cheat == Cheat.STOPPED_PODS) {
                node = Judge.silent(node);
            }
            holdback = holdback.after(end, isUp ? conduct(node.standing()) : Conduct.ABSENT);
            paid += release(held, holdback, end);
        }
        return (paid + release(held, holdback, Long.MAX_VALUE)) / coreHours;
    }

    /** One challenge in a hundred is lost entirely. */
    private static Capacity measured(Cheat cheat, double speed, Random random) {
        double cpu = Math.min(1, cheat.cpu * speed * random.nextGaussian(1, 0.1));
        return random.nextInt(100) == 0
                ? Capacity.NONE
                : new Capacity(
                        Math.round(OFFER.cpuMillis() * cpu), Math.round(OFFER.memoryBytes() * cheat.memory), 0, 0);
    }

    private static Conduct conduct(NodeStanding standing) {
        if (standing.failing()) {
            return Conduct.FAILING;
        }
        return standing.streak() == 0 ? Conduct.DOUBTED : Conduct.PASSING;
    }

    private static double release(Deque<Earning> held, Holdback holdback, long now) {
        double released = 0;
        while (!held.isEmpty()) {
            long earnedAt = held.element().earnedAt();
            switch (holdback.fateOf(earnedAt, earnedAt + HOUR + HoldbackTerms.DEFAULT.seconds(), now)) {
                case HELD -> {
                    return released;
                }
                case RELEASED -> released += held.remove().amount();
                case FORFEITED -> held.remove();
            }
        }
        return released;
    }
}
