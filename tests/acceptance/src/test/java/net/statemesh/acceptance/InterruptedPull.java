// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The nodes lose the registry's responses for a while. No other subject can pull an image during this one. */
abstract class InterruptedPull extends ZoneSubject<Zone> {
    private static final String NAME = "patient";
    private static final String PAGE = "The image has arrived.";

    InterruptedPull(Zone zone) {
        super(zone);
    }

    /** A node pulls the sandbox image for its first pod, and reports a failure of that pull only as an event. */
    @BeforeAll
    final void runAPodOnEveryNode() {
        ok(
                "deploy",
                "warm",
                "--image=" + image(),
                "--port=8080",
                "--replicas=" + zone.nodes().size(),
                "--spread=node:required");
        delete("warm");
    }

    @Test
    void deploymentSucceedsOnceTheRegistryRespondsAgain() {
        String folder = site(zone.home().resolve(NAME), PAGE);
        int port = URI.create("https://" + image()).getPort();
        CompletableFuture<Shell.Result> deployment;
        // Connections open, because their first packets are short, and the TLS handshake then times out.
        onEveryNode("nft 'table inet test { chain in { type filter hook input priority 0; tcp sport " + port
                + " meta length > 100 drop; }; }'");
        try {
            deployment = CompletableFuture.supplyAsync(
                    () -> zone.statemesh("deploy", NAME, "--path", folder, "--timeout=4m"));
            await().until(() -> get("pods", "{..waiting.reason}").contains("ImagePullBackOff"));
            await().untilAsserted(() -> assertThat(get("application/" + NAME, "{.status.replicaStatuses[*].reason}"))
                    .isEqualTo("ImagePullInterrupted"));
        } finally {
            onEveryNode("nft delete table inet test");
        }

        Shell.Result result = deployment.join();
        assertThat(zone.curl(result.succeeded().strip(), "-f").succeeded()).isEqualTo(PAGE);
        assertThat(result.err()).contains("ImagePullInterrupted").doesNotContain("ImagePullFailed");
        delete(NAME);
    }

    private void onEveryNode(String command) {
        for (String node : zone.nodes()) {
            zone.admin().on(node, command).succeeded();
        }
    }

    private String get(String objects, String path) {
        return zone.kubectl("get", objects, "-o", "jsonpath=" + path).succeeded();
    }
}
