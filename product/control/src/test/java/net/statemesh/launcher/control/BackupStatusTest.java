// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackupStatusTest {
    private static final Instant DUE = Instant.parse("2027-01-01T00:00:00Z");
    private static final List<ControlMember> MEMBERS = IntStream.rangeClosed(1, 3)
            .mapToObj(n -> new ControlMember("c" + n, n, "192.0.2." + n, "10.32.0." + n))
            .toList();

    private final BackupStatus due = new BackupStatus(Map.of("schedule", "@daily", "nextDue", DUE.toString()));

    @Test
    void othersStepInWhenTheFirstMachineIsAway() {
        assertThat(turns(due, -1)).isEmpty();
        assertThat(turns(due, 0)).containsExactly("c1");
        assertThat(turns(due, 4)).containsExactly("c1", "c2", "c3");
    }

    @Test
    void claimExcludesOthersUntilItsHeartbeatStops() {
        BackupStatus running = due.claimedBy("c1", DUE).renewed(at(100));
        assertThat(turns(running, 102)).isEmpty();
        assertThat(running.text("error")).isEmpty();
        assertThat(turns(running, 103)).containsExactly("c2");

        BackupStatus takenOver = running.claimedBy("c2", at(103));
        assertThat(takenOver.isClaimedBy("c1")).isFalse();
        assertThat(takenOver.text("error")).contains("The backup on c1 failed: it was interrupted.");
    }

    @Test
    void failuresMoveToTheNextMachineUntilOneSucceeds() {
        BackupStatus twice = due.claimedBy("c1", DUE)
                .failed("full", DUE)
                .claimedBy("c2", at(1))
                .failed("full", at(1));
        assertThat(turns(twice, 2)).isEmpty();
        assertThat(turns(twice, 3)).containsExactly("c3");

        BackupStatus done = twice.claimedBy("c3", at(3)).succeeded("url", "", at(4));
        assertThat(done.text("error")).isEmpty();
        assertThat(turns(done, 24 * 60 - 1)).isEmpty();
        assertThat(turns(done, 24 * 60)).containsExactly("c1");
    }

    @Test
    void scheduleThatIsNeverDueIsRefused() {
        assertThatThrownBy(() -> BackupStatus.next("0 0 30 2 *", DUE))
                .hasMessageContainingAll("--schedule", "never due");
    }

    private static List<String> turns(BackupStatus status, int minute) {
        return Stream.of("c1", "c2", "c3", "removed")
                .filter(name -> status.isTurnOf(name, MEMBERS, at(minute)))
                .toList();
    }

    private static Instant at(int minute) {
        return DUE.plus(Duration.ofMinutes(minute));
    }
}
