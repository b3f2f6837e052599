// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("machines")
@Tag("soak")
class BusyNodesTest {
    private static final int EPOCHS = 5;
    private static final int MAX_LOAD_SECONDS = 900;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(15);

    @Test
    @Timeout(2400)
    void noNodeIsJailedOrDeclaredDeadWhileCustomersUseAllCores() throws IOException {
        try (Setup setup = Setup.startOrBorrow("--election-rules=strict")) {
            setup.awaitAllElected();
            Customer customer = setup.customer(Capability.TOWERS);
            customer.register();
            try (Load load = new Load(customer)) {
                load.perform();
                load.verify();
            }
        }
    }

    private static final class Load extends Journey {
        private List<String> before = List.of();

        Load(Customer customer) {
            super(customer);
        }

        /** The limits of two replicas already exceed the machine. */
        @Override
        void perform() {
            int cores = Runtime.getRuntime().availableProcessors();
            int nodes = setup.zone().nodes().size();
            deployPage("busy", "busy", "--replicas=" + nodes, "--cpu=" + 600 * cores + "m");
            eventually(() -> assertThat(conditions()).hasSize(2 * nodes).allMatch(line -> line.contains(" True ")));
            before = conditions();
            String spin =
                    "busybox timeout " + MAX_LOAD_SECONDS + " busybox sh -c 'while :; do :; done' >/dev/null 2>&1 & ";
            for (JsonNode pod : awaitReplicas(owner(), "busy", nodes)) {
                exec(owner(), pod, spin.repeat(4 * cores)).succeeded();
            }
        }

        /** The epoch in which the load began does not count. */
        @Override
        void verify() throws IOException {
            for (int i = 0; i <= EPOCHS; i++) {
                long[] start = cpuTicks();
                long epoch = epoch();
                eventually(POLL_INTERVAL, () -> assertThat(epoch()).isGreaterThan(epoch));
                long[] end = cpuTicks();
                assertThat(10 * (end[3] - start[3]))
                        .as("ten times the idle time")
                        .isLessThan(end[0] - start[0]);
                assertThat(json(setup.admin(), "towers").findValuesAsText("elected"))
                        .containsOnly("true");
                assertThat(conditions()).as("after epoch %d", epoch).isEqualTo(before);
            }
        }

        @Override
        public void close() {
            owner().ok("apps", "delete", "busy", "--yes");
        }

        private long epoch() {
            return json(setup.admin(), "chain", "status").path("epoch").asLong();
        }

        /** The transition times also reveal a change between two checks. */
        private List<String> conditions() {
            return setup.admin()
                    .kubectl("get", "nodes", "-o", "json")
                    .json()
                    .path("items")
                    .valueStream()
                    .flatMap(node -> node.at("/status/conditions")
                            .valueStream()
                            .filter(condition -> condition.path("type").asText().matches("Alive|Elected"))
                            .map(condition -> String.join(
                                    " ",
                                    node.at("/metadata/name").asText(),
                                    condition.path("type").asText(),
                                    condition.path("status").asText(),
                                    condition.path("lastTransitionTime").asText())))
                    .sorted()
                    .toList();
        }

        /** Returns the machine's user, nice, system and idle time. */
        private static long[] cpuTicks() throws IOException {
            return Stream.of(
                            Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +"))
                    .skip(1)
                    .limit(4)
                    .mapToLong(Long::parseLong)
                    .toArray();
        }
    }
}
