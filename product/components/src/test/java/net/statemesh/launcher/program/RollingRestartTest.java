// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RollingRestartTest implements RollingRestart.Services {
    private static final Duration STARTING = Duration.ofSeconds(10);

    private final List<String> outdated = new ArrayList<>(List.of("a", "b", "c"));
    private final Map<String, Duration> terminatedAt = new LinkedHashMap<>();

    /** Each problem, and the time until which it lasts. */
    private final Map<String, Duration> problems = new HashMap<>();

    private Duration catchingUp = Duration.ofSeconds(30);
    private Duration now = Duration.ZERO;

    private boolean run() throws Exception {
        return new RollingRestart(this).run();
    }

    @Test
    void nextServiceRestartsOnlyAfterThePreviousOneHasCaughtUp() throws Exception {
        assertThat(run()).isTrue();

        assertThat(terminatedAt.values()).containsExactly(Duration.ZERO, catchingUp, catchingUp.multipliedBy(2));
        assertThat(problems()).isEmpty();
    }

    @Test
    void rebuildInProgressFinishesFirst() throws Exception {
        problems.put("a rebuild", Duration.ofSeconds(20));

        run();

        assertThat(terminatedAt).containsEntry("a", Duration.ofSeconds(20));
    }

    @Test
    void serviceThatDoesNotCatchUpStopsTheRestart() throws Exception {
        catchingUp = Duration.ofDays(1);

        assertThat(run()).isFalse();

        assertThat(outdated).containsExactly("b", "c");
    }

    @Test
    void volumeThatWasDegradedBeforeDoesNotLetCertificatesExpire() throws Exception {
        problems.put("a replica on a lost node", Duration.ofDays(100));

        assertThat(run()).isTrue();

        assertThat(outdated).isEmpty();
        assertThat(terminatedAt).containsEntry("b", RollingRestart.SETTLING.plus(catchingUp));
    }

    @Test
    void nothingWaitsWhileAllCertificatesAreCurrent() throws Exception {
        outdated.clear();
        problems.put("a rebuild", Duration.ofDays(1));

        assertThat(run()).isTrue();

        assertThat(now).isZero();
    }

    @Override
    public List<String> outdated() {
        return List.copyOf(outdated);
    }

    @Override
    public void terminate(String service) {
        outdated.remove(service);
        terminatedAt.put(service, now);
        problems.put(service + " does not respond", now.plus(STARTING));
        problems.put(service + " is behind", now.plus(catchingUp));
    }

    @Override
    public Set<String> problems() {
        problems.values().removeIf(until -> until.compareTo(now) <= 0);
        return Set.copyOf(problems.keySet());
    }

    @Override
    public void pause(Duration duration) {
        now = now.plus(duration);
    }
}
