// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.builds;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import net.statemesh.api.source.BuildStatus.Phase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BuildQueueTest {
    /** Three console services act on old views, while users push and cancel and attempts are lost. */
    @Test
    @Tag("slow")
    void buildsOfASourceNeverOverlapAndTheLastOneFetchesTheLastPush() {
        for (int seed = 0; seed < 300; seed++) {
            new Simulation(seed).run();
        }
    }

    @Test
    void projectsTakeTurnsWithinTheLimit() {
        List<QueuedBuild> builds = new ArrayList<>(List.of(
                build("busy", "done", "a", Phase.SUCCEEDED, 0, "1"),
                build("busy", "a", "a", Phase.PENDING, 0, ""),
                build("busy", "b", "b", Phase.PENDING, 0, "")));
        assertThat(steps(builds)).containsExactly("START b");

        for (int i = 1; i < BuildQueue.MAX_RUNNING; i++) {
            builds.add(build("p" + i, "x", "x", Phase.BUILDING, 0, "2"));
        }
        builds.add(build("quiet", "z", "z", Phase.PENDING, 0, ""));
        assertThat(steps(builds)).containsExactly("START z");
    }

    @Test
    void pushDoesNotSupersedeABuildThatAppliesSettings() {
        assertThat(steps(List.of(
                        build("p", "1", "a", Phase.PENDING, 2, ""), build("p", "2", "a", Phase.PENDING, 0, ""))))
                .containsExactly("SUPERSEDE 1");
    }

    @Test
    void historyKeepsTheNewestBuildsAndTheLastOneThatRan() {
        List<QueuedBuild> builds = new ArrayList<>(List.of(build("p", "a", "a", Phase.FAILED, 0, "1")));
        for (int i = 0; i < BuildQueue.KEPT_PER_SOURCE; i++) {
            builds.add(build("p", "b" + i, "a", Phase.SUPERSEDED, 0, ""));
        }
        assertThat(steps(builds)).containsExactly("DELETE b0");
    }

    private static List<String> steps(List<QueuedBuild> builds) {
        return BuildQueue.plan(builds, _ -> false, _ -> false).stream()
                .map(step -> step.action() + " " + step.build().name())
                .toList();
    }

    private static QueuedBuild build(
            String project, String name, String source, Phase phase, int strength, String started) {
        return new QueuedBuild(
                project, name, source, "0", phase, strength, false, false, 0, "the same second", started);
    }

    private static final class Simulation {
        private final int seed;
        private final Random random;
        private final Map<String, QueuedBuild> stored = new TreeMap<>();
        private final List<List<QueuedBuild>> history = new ArrayList<>(List.of(List.of()));
        private final int[] views = new int[3];
        private final Set<String> unfetched = new HashSet<>();

        Simulation(int seed) {
            this.seed = seed;
            random = new Random(seed);
        }

        void run() {
            for (int turn = 0; turn < 150; turn++) {
                switch (random.nextInt(8)) {
                    case 0, 1 -> push(random.nextInt(3));
                    case 2 -> finish();
                    case 3 -> cancel();
                    default -> act(random.nextInt(views.length));
                }
            }
            for (int turn = 0; turn < 15; turn++) {
                views[0] = history.size() - 1;
                act(0);
                finish();
            }
            assertThat(unfetched).as("seed " + seed).isEmpty();
            assertThat(stored.values())
                    .as("seed " + seed)
                    .allMatch(build -> build.phase().isFinished())
                    .hasSizeLessThanOrEqualTo(3 * BuildQueue.KEPT_PER_SOURCE);
        }

        private void push(int source) {
            unfetched.add("s" + source);
            put(
                    build(
                            "p" + source % 2,
                            "b" + random.nextLong(),
                            "s" + source,
                            Phase.PENDING,
                            random.nextInt(3),
                            ""),
                    Phase.PENDING,
                    false);
        }

        private void finish() {
            stored.values().stream()
                    .filter(build -> build.phase().isRunning())
                    .toList()
                    .forEach(build -> put(build, Phase.SUCCEEDED, false));
        }

        private void cancel() {
            stored.values().stream()
                    .filter(build -> !build.phase().isFinished() && random.nextInt(8) == 0)
                    .findFirst()
                    .ifPresent(build -> {
                        unfetched.remove(build.source());
                        put(build, build.phase(), true);
                    });
        }

        private void act(int console) {
            views[console] = random.nextInt(views[console], history.size());
            for (BuildQueue.Step step :
                    BuildQueue.plan(history.get(views[console]), _ -> false, _ -> random.nextInt(3) == 0)) {
                if (step.build().equals(stored.get(step.build().name()))) {
                    take(step.action(), step.build());
                    step.superseded().stream()
                            .takeWhile(other -> other.equals(stored.get(other.name())))
                            .forEach(other -> put(other, Phase.SUPERSEDED, false));
                }
            }
        }

        private void take(BuildQueue.Action action, QueuedBuild build) {
            switch (action) {
                case START -> {
                    assertThat(stored.values())
                            .as("seed " + seed)
                            .noneMatch(other -> other.source().equals(build.source())
                                    && other.phase().isRunning());
                    assertThat(build.cancelled() || build.attempts() >= BuildQueue.MAX_ATTEMPTS)
                            .isFalse();
                    unfetched.remove(build.source());
                    put(build, Phase.BUILDING, false);
                }
                case REQUEUE -> {
                    if (!build.cancelled()) {
                        unfetched.add(build.source());
                    }
                    put(build, Phase.PENDING, build.cancelled());
                }
                case SUPERSEDE -> put(build, Phase.PENDING, false);
                case CANCEL, GIVE_UP -> put(build, Phase.FAILED, false);
                case DELETE -> {
                    stored.remove(build.name());
                    history.add(List.copyOf(stored.values()));
                }
            }
        }

        private void put(QueuedBuild old, Phase phase, boolean cancelled) {
            String now = String.valueOf(10_000 + history.size());
            boolean starts = phase.isRunning() && !old.phase().isRunning();
            stored.put(
                    old.name(),
                    new QueuedBuild(
                            old.project(),
                            old.name(),
                            old.source(),
                            now,
                            phase,
                            old.strength(),
                            cancelled,
                            false,
                            old.attempts() + (starts ? 1 : 0),
                            old.created(),
                            starts ? now : old.started()));
            history.add(List.copyOf(stored.values()));
        }
    }
}
