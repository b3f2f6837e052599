// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.acceptance.Shell;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A JVM of the zone: a supervisor, a component with its own process, or a process that components share.
 *
 * @param name the name of its record and its log
 */
record Jvm(Setup setup, String machine, String name) {
    private static final String SUPERVISOR = "supervisor";
    private static final String MACHINE_COMPONENTS = "machine-components";

    /** There are many JVMs to wait for, and reading their records and sockets is cheap. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** The kernel chooses ports from here on, so they differ after a restart. */
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    private static final int STORAGE_STATUS_PORT = 10_272;
    private static final int NETWORK_STATUS_PORT = 10_275;

    /**
     * Returns all that run. Supervisors come first, so that their successors must restart processes which they have adopted. The JVMs with
     * towers come next, so that the chain judges their slots while the others are killed.
     */
    static List<Jvm> all(Setup setup) throws IOException {
        List<Jvm> all = new ArrayList<>();
        for (String machine : setup.machines()) {
            setup.records(machine).forEach((name, record) -> {
                if (!record.has("sharedProcess") && isJava(record.path("pid").asLong())) {
                    all.add(new Jvm(setup, machine, name));
                }
            });
        }
        all.sort(Comparator.comparing((Jvm jvm) -> !jvm.name.equals(SUPERVISOR))
                .thenComparing(jvm -> !jvm.name.startsWith(MACHINE_COMPONENTS)));
        return all;
    }

    /** Returns the JVM that the components of a node share. */
    static Jvm ofNode(Setup setup, String node) {
        return new Jvm(
                setup, node, setup.engine() == Engine.EMBEDDED ? MACHINE_COMPONENTS + "-" + node : MACHINE_COMPONENTS);
    }

    private static boolean isJava(long pid) {
        return pid > 0
                && ProcessHandle.of(pid)
                        .flatMap(process -> process.info().command())
                        .filter(command -> command.endsWith("/java"))
                        .isPresent();
    }

    /** Sends SIGKILL, and waits until a new JVM runs the same components and they are ready. */
    void kill() throws IOException {
        ProcessHandle killed = ProcessHandle.of(pid()).orElseThrow();
        Set<String> components = startTimes().keySet();
        Set<String> addresses = addresses();
        setup.zone().expectExits(name::equals);

        assertThat(killed.destroyForcibly()).as("the signal to %s", this).isTrue();

        Journey.eventually(POLL_INTERVAL, () -> assertThat(killed.isAlive()).isFalse());
        if (name.equals(SUPERVISOR)) {
            switch (setup.engine()) {
                case EMBEDDED -> setup.up();
                case KUBERNETES ->
                    setup.admin().on(machine, "statemesh host start").succeeded();
            }
        }
        Journey.eventually(POLL_INTERVAL, () -> assertThat(pid()).isPositive().isNotEqualTo(killed.pid()));
        awaitReady(components, addresses);
    }

    /** Checks that two commands stop and start one component, while the JVM and its other components keep running. */
    void assertRestartsAlone(String component, Runnable stop, Runnable start) throws IOException {
        long pid = pid();
        Map<String, String> before = startTimes();
        Set<String> addresses = addresses();
        assertThat(before).containsKey(component);

        stop.run();
        Journey.eventually(POLL_INTERVAL, () -> {
            assertThat(startTimes()).doesNotContainKey(component);
            assertThat(addresses()).hasSizeLessThan(addresses.size());
        });
        start.run();
        awaitReady(before.keySet(), addresses);

        assertThat(pid()).as("the pid of %s", this).isEqualTo(pid);
        Map<String, String> after = startTimes();
        assertThat(before.keySet().stream().filter(each -> !before.get(each).equals(after.get(each))))
                .as("the components that were restarted")
                .containsExactly(component);
    }

    private void awaitReady(Set<String> components, Set<String> addresses) throws IOException {
        try {
            Journey.eventually(POLL_INTERVAL, () -> {
                assertThat(startTimes().keySet()).containsAll(components);
                assertThat(addresses()).containsAll(addresses);
                assertResponds(Set.of(STORAGE_STATUS_PORT, NETWORK_STATUS_PORT), "/readyz");
            });
            Journey.eventually(POLL_INTERVAL, this::assertZoneReportsItReady);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    this + " is not ready: " + e.getMessage() + setup.logs(List.copyOf(components)), e);
        }
    }

    private void assertZoneReportsItReady() throws IOException {
        if (setup.engine() == Engine.EMBEDDED) {
            // A primary learns of a lost replica before the catalog does, so every storage service is asked.
            if (name.startsWith("storage-")) {
                all(setup).stream()
                        .filter(jvm -> jvm.name.startsWith("storage-"))
                        .forEach(jvm -> jvm.assertResponds(Set.of(STORAGE_STATUS_PORT), "/synced"));
            }
            setup.admin().ok("status");
        } else if (machine.equals(Setup.CONTROL_MACHINE)) {
            setup.admin().on(machine, "statemesh host status").succeeded();
        } else {
            assertThat(setup.admin()
                            .kubectl("get", "node", machine, "-o", "jsonpath={..conditions[?(@.type=='Alive')].status}")
                            .succeeded())
                    .as("the condition Alive of %s", machine)
                    .isEqualTo("True");
        }
    }

    /** Requests a status page, at those of these ports on which the JVM listens. */
    private void assertResponds(Set<Integer> ports, String path) {
        addresses().stream()
                .filter(address -> ports.contains(port(address)))
                .forEach(address -> inItsNetwork(
                        "curl", "-sS", "--fail-with-body", "--max-time", "10", "--noproxy", "*", address + path));
    }

    private long pid() {
        return setup.pidOf(machine, name);
    }

    /** Returns when the JVM and each component that runs in it were started, by their names. */
    private Map<String, String> startTimes() throws IOException {
        long pid = pid();
        return setup.records(machine).values().stream()
                .filter(record -> record.path("pid").asLong() == pid)
                .collect(Collectors.toMap(
                        record -> record.path("name").asText(),
                        record -> record.path("since").asText()));
    }

    /** Returns the fixed TCP addresses on which the JVM listens. */
    private Set<String> addresses() {
        String owner = ",pid=" + pid() + ",";
        return inItsNetwork("ss", "-Hltnp")
                .lines()
                .filter(line -> line.contains(owner))
                .map(line -> line.split("\\s+", -1)[3].replaceFirst("\\[::ffff:(.*)]", "$1"))
                .filter(address -> port(address) < FIRST_EPHEMERAL_PORT)
                .collect(Collectors.toSet());
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    private String inItsNetwork(String... command) {
        return new Shell()
                .run(Journey.words(List.of("nsenter", "--net=/proc/" + pid() + "/ns/net"), command))
                .succeeded();
    }

    @Override
    public String toString() {
        return setup.engine() == Engine.EMBEDDED ? name : machine + "/" + name;
    }
}
