// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The routers of a zone on an existing cluster, which run on every node. */
abstract class ClusterRouters extends ZoneSubject<KubernetesZone> {
    ClusterRouters(KubernetesZone zone) {
        super(zone);
    }

    @Test
    void routersAnswerOnAllNodes() {
        String url = zone.url(Zone.EXAMPLE);
        assertThat(zone.nodes())
                .allSatisfy(node -> assertThat(zone.curl(url, "-f", "--connect-to", "::" + zone.routerOn(node))
                                .succeeded())
                        .contains("Hello from StateMesh"));
    }

    /** As an upgrade does it: for some seconds nobody listens on one of the nodes, and a client takes the next address. */
    @Test
    void whoKnowsAllNodesIsAnsweredWhileRoutersAreReplaced() {
        URI url = URI.create(zone.url(Zone.EXAMPLE));
        List<String> addresses = zone.nodes().stream().map(zone::address).toList();
        zone.admin()
                .kubectl("rollout", "restart", "-n", "statemesh-system", "daemonset/statemesh-ingress")
                .succeeded();
        // not in the common pool: on two processors it has one thread, which every HTTP client of this process needs
        CompletableFuture<Shell.Result> replaced = CompletableFuture.supplyAsync(
                () -> zone.admin()
                        .kubectl(
                                "rollout",
                                "status",
                                "-n",
                                "statemesh-system",
                                "daemonset/statemesh-ingress",
                                "--timeout=5m"),
                Thread::startVirtualThread);
        List<String> failures = new ArrayList<>();
        int requests = 0;
        while (!replaced.isDone()) {
            String first = addresses.get(requests++ % addresses.size());
            String order = Stream.concat(Stream.of(first), addresses.stream().filter(other -> !other.equals(first)))
                    .collect(Collectors.joining(","));
            Shell.Result answer = zone.curl(
                    url.toString(), "--fail-with-body", "--resolve", url.getHost() + ":" + url.getPort() + ":" + order);
            if (answer.exitCode() != 0) {
                failures.add("request " + requests + " to " + order + ": " + answer.all());
            }
        }
        replaced.join().succeeded();
        System.out.printf("routers_replaced_requests %d failed %d%n", requests, failures.size());
        assertThat(failures).isEmpty();
    }
}
