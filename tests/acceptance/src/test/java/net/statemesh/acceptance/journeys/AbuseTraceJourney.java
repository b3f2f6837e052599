// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import net.statemesh.acceptance.Shell;

/** A replica on a node with a bandwidth limit calls a server in the test's namespace, and is traced after its deletion. */
final class AbuseTraceJourney extends Journey {
    private String node = "";
    private String server = "";
    private Instant time = Instant.EPOCH;

    AbuseTraceJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        server = URI.create(setup.outsideBucket().url("")).getAuthority();
        deployPage("caller", "caller");
        JsonNode pod = awaitReplicas(owner(), "caller", 1).getFirst();
        node = pod.at("/spec/nodeName").asText();
        on(node, Shell.statemesh(), "node", "set", "--bandwidth=80M").succeeded();
        try {
            eventually(() -> assertThat(on(node, "nft", "list", "table", "ip", "statemesh-limits")
                            .succeeded())
                    .contains("10000000 bytes/second"));
            assertThat(exec(owner(), pod, "busybox wget -S -O /dev/null http://" + server + "/ 2>&1")
                            .all())
                    .contains("HTTP/1.1");
            time = Instant.now();
        } finally {
            on(node, Shell.statemesh(), "node", "set", "--bandwidth=").succeeded();
        }
        owner().kubectl("delete", "application", "caller").succeeded();
        verify();
    }

    @Override
    void verify() {
        JsonNode result = trace(Setup.CONTROL_MACHINE, setup.addressOf(node), "--to=" + server)
                .json();
        assertThat(result.path("project").asText()).isEqualTo(customer.name());
        assertThat(result.path("machines").fieldNames()).toIterable().containsExactly(node);

        String source = result.findPath("source").asText();
        eventually(() ->
                assertThat(trace(node, source).json().path("project").asText()).isEqualTo(customer.name()));

        String other = setup.zone().nodes().stream()
                .filter(each -> !each.equals(node))
                .findFirst()
                .orElseThrow();
        assertThat(trace(other, source).out()).contains("verdict").doesNotContain(customer.name());
        assertThat(trace(other, source, "--node=" + node).err()).contains("only its own log");
    }

    private Shell.Result trace(String machine, String source, String... options) {
        return on(
                machine,
                words(List.of(Shell.statemesh(), "abuse", "trace", source, time.toString(), "-o", "json"), options));
    }

    private Shell.Result on(String machine, String... command) {
        return setup.admin().statemesh(words(List.of("dev", "node", "exec", machine, "--"), command));
    }
}
