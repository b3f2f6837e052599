// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.acceptance.Shell;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/**
 * Suspends each process of a control machine and of a node in turn. The system property {@code statemesh.suspend} selects some with a regular
 * expression, such as {@code control-1/billing|node-1/kubelet}.
 */
@Tag("machines")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HungComponentsTest {
    private static final Duration NAMED_WITHIN = Duration.ofMinutes(1);
    private static final Duration ALERTED_WITHIN = Duration.ofMinutes(3);
    /** A node that was jailed meanwhile must serve its sentence. */
    private static final Duration RECOVERED_WITHIN = Duration.ofMinutes(10);
    /** Longer than a failing check needs to reach the webhook, with the alert delay that {@link Setup} chooses. */
    private static final Duration QUIET_FOR = Duration.ofSeconds(60);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

    private Setup setup;
    private AlertWebhook webhook;

    @BeforeAll
    void start() throws Exception {
        setup = Setup.startOrBorrow();
        webhook = AlertWebhook.setFor(setup);
    }

    @AfterAll
    void stop() throws Exception {
        try (Setup _ = setup) {
            if (webhook != null) {
                webhook.close();
            }
        }
    }

    @Test
    void healthyZoneRaisesNoAlert() {
        awaitHealthy();
        within(QUIET_FOR.plus(NAMED_WITHIN))
                .during(QUIET_FOR)
                .failFast("an alert fires", () -> !webhook.firing().isEmpty())
                .until(() -> webhook.firing().isEmpty());
    }

    @TestFactory
    List<DynamicTest> suspendedProcessIsNamedAndRaisesAnAlert() throws IOException {
        String wanted = System.getProperty("statemesh.suspend", ".*");
        List<DynamicTest> tests = new ArrayList<>();
        for (String machine :
                List.of(Setup.CONTROL_MACHINE, setup.zone().nodes().getFirst())) {
            setup.records(machine).forEach((name, record) -> {
                if (!record.has("sharedProcess")
                        && record.path("pid").asLong() > 0
                        && (machine + "/" + name).matches(wanted)) {
                    tests.add(DynamicTest.dynamicTest(
                            machine + "/" + name,
                            () -> Journeys.timed(machine + "/" + name + " is reported", () -> suspend(machine, name))));
                }
            });
        }
        assertThat(tests).isNotEmpty();
        tests.add(DynamicTest.dynamicTest("all alerts are resolved", this::awaitHealthy));
        return tests;
    }

    private void suspend(String machine, String process) throws IOException {
        within(RECOVERED_WITHIN).untilAsserted(() -> setup.admin().ok("status"));
        long pid = setup.pidOf(machine, process);
        List<String> components = setup.records(machine).values().stream()
                .filter(record -> record.path("pid").asLong() == pid)
                .map(record -> record.path("name").asText())
                .toList();
        List<String> subjects = machine.equals(Setup.CONTROL_MACHINE) ? components : List.of(machine);
        within(RECOVERED_WITHIN).untilAsserted(() -> assertThat(alerted()).doesNotContainAnyElementsOf(subjects));
        setup.admin().run("kill", "-STOP", Long.toString(pid)).succeeded();
        try {
            within(NAMED_WITHIN)
                    .untilAsserted(
                            () -> assertThat(failing(Setup.CONTROL_MACHINE)).containsAnyElementsOf(subjects));
            assertThat(failing(machine)).containsAnyElementsOf(components);
            within(ALERTED_WITHIN).untilAsserted(() -> assertThat(alerted()).containsAnyElementsOf(subjects));
        } finally {
            setup.admin().run("kill", "-CONT", Long.toString(pid));
        }
    }

    private List<String> alerted() {
        return webhook.firing().stream()
                .map(labels -> labels.getOrDefault("subject", ""))
                .toList();
    }

    private List<String> failing(String machine) {
        Shell.Result status = setup.admin().on(machine, "statemesh status -o json");
        assertThat(status.exitCode()).as(status.all()).isEqualTo(2);
        return Shell.json(status.out())
                .path("checks")
                .valueStream()
                .filter(check -> check.path("verdict").asText().equals("FAILING"))
                .map(check -> check.path("subject").asText())
                .toList();
    }

    private void awaitHealthy() {
        within(RECOVERED_WITHIN).untilAsserted(() -> {
            assertThat(webhook.firing()).isEmpty();
            setup.admin().ok("status");
        });
    }

    private static ConditionFactory within(Duration limit) {
        return await().atMost(limit).pollInterval(POLL_INTERVAL);
    }
}
