// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.launcher.person.StepReporter;
import net.statemesh.payments.contract.Pot;
import org.junit.jupiter.api.Test;

class ZoneOpenCommandTest {
    private static final Pot FIRST = new Pot(1, Address.ZERO, Address.ZERO, Word.of(1));

    private final List<String> waits = new ArrayList<>();
    private final StepReporter steps = new StepReporter(waits::add, _ -> {}, 1, Duration.ZERO, Duration.ZERO);

    @Test
    void aFirstVersionPotMustBeMigrated() {
        assertThatThrownBy(() -> ZoneOpenCommand.requireHoldback(() -> FIRST, steps, Duration.ZERO))
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        e -> assertThat(e.next().getFirst()).contains("statemesh settlement migrate"));
    }

    @Test
    void aStartingBillingServiceIsAwaited() throws InterruptedException {
        ZoneOpenCommand.requireHoldback(this::starting, steps, Duration.ofMinutes(1));

        assertThat(waits).containsExactly("billing It is starting.");
    }

    @Test
    void anUnknownPotIsRefused() {
        assertThatThrownBy(() -> ZoneOpenCommand.requireHoldback(this::starting, steps, Duration.ZERO))
                .hasMessageContaining("cannot be checked");
    }

    private Pot starting() {
        if (waits.isEmpty()) {
            throw new StateMeshException(ClusterErrors.NOT_READY, "It is starting.", "wait");
        }
        return FIRST.successor();
    }
}
