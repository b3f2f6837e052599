// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.Replicas;

/** Two projects cannot reach each other until one of them applies a NetworkPolicy, which opens only one direction. */
final class IsolationJourney extends Journey implements Journey.WithFinish {
    private static final String POLICY = """
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: visitors}
            spec:
              podSelector: {}
              ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: PROJECT}}}]}]
            """;

    private final Customer neighbour;
    private String url = "";

    IsolationJourney(Customer customer) {
        super(customer);
        neighbour = customer.sibling("next");
    }

    @Override
    void perform() {
        neighbour.register();
        url = deployPage("visitor", "visitor");
        deployPage(neighbour.actor(), "vault", "vault");
        if (setup.engine() == Engine.KUBERNETES && Boolean.getBoolean("statemesh.userNamespaces")) {
            assertThat(exec(owner(), "visitor", "cat /proc/self/uid_map")
                            .succeeded()
                            .strip())
                    .matches(UserNamespaceJourney.UNPRIVILEGED_IDS);
        }
        assertThat(json(owner(), "projects", "usage"))
                .as("the image counts against the default quota")
                .filteredOn(row -> row.path("usedBytes").asLong() > 0)
                .map(row -> row.path("limit").asText())
                .containsExactly("20Gi");
        for (String name :
                List.of("visitor", "visitor." + customer.name(), "visitor." + customer.name() + ".svc.cluster.local")) {
            assertThat(fetch(owner(), "visitor", name)).as(name).isEqualTo("visitor");
        }
        assertThat(fetch(owner(), "visitor", address(neighbour.actor(), "vault"), DENIAL_SECONDS))
                .isEqualTo("denied");
        eventually(() -> assertThat(neighbour.actor().kubectl("get", "events").succeeded())
                .contains("no network policy lets visitor of project " + customer.name()));

        Path policy = write("policy.yaml", POLICY.replace("PROJECT", customer.name()));
        neighbour.actor().kubectl("apply", "-f", policy.toString()).succeeded();
    }

    @Override
    void verify() {
        eventually(() -> assertThat(fetch(owner(), "visitor", "vault." + neighbour.name()))
                .isEqualTo("vault"));
        // Neither DNS nor a Service is involved, so only the packet filter can stop this connection.
        String visitor = address(owner(), "visitor");
        assertThat(fetch(owner(), "visitor", visitor)).isEqualTo("visitor");
        assertThat(fetch(neighbour.actor(), "vault", visitor, DENIAL_SECONDS)).isEqualTo("denied");
    }

    @Override
    public void finish() {
        suspendAndResume();
        if (setup.engine() == Engine.KUBERNETES) {
            setup.awaitAllElected();
            try (var cache = new ImageCacheJourney(customer.sibling("cached").register());
                    var limits = new OperatorLimitsJourney(
                            customer.sibling("refused").register())) {
                cache.perform();
                limits.performRefusal();
            }
        }
    }

    private void suspendAndResume() {
        setup.admin().ok("projects", "suspend", customer.name(), "--reason=Phishing", "--no-wait");
        eventually(() -> assertThat(Replicas.ready(owner(), "visitor")).isEmpty());
        eventually(() -> assertThat(owner().curl(url).out()).isNotEqualTo("visitor"));
        assertThat(owner().statemesh("projects", "list").all()).contains("Suspended", "Phishing");
        setup.admin().ok("projects", "resume", customer.name());
        awaitPage(url, "visitor");
    }

    private static String address(Actor actor, String application) {
        return awaitReplicas(actor, application, 1)
                .getFirst()
                .at("/status/podIP")
                .asText();
    }

    private static String fetch(Actor actor, String client, String host) {
        return fetch(actor, client, host, RESPONSE_SECONDS);
    }

    /** A denied connection gets no response, so the attempt ends by its own limit. */
    private static String fetch(Actor actor, String client, String host, int seconds) {
        String script = "busybox timeout %d wget -qO- http://%s:8080 || echo -n denied".formatted(seconds, host);
        return exec(actor, client, script).succeeded();
    }
}
