// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import net.statemesh.acceptance.Actor;
import net.statemesh.load.SteadyRequests;

/** A pod uses up each of its limits, while a replica of another project serves on the same node. */
final class ExhaustionJourney extends Journey {
    private static final String EXHAUST =
            "cat $(busybox find / -xdev -name exhaust) >/tmp/run; busybox chmod +x /tmp/run; /tmp/run ";

    private final Actor neighbour = customer.sibling("next").register().actor();
    private String node = "";

    ExhaustionJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() throws InterruptedException {
        owner().run(
                        "gcc",
                        "-static",
                        "-o",
                        write("tools/exhaust", "").toString(),
                        ROOT.resolve("tests/acceptance/exhaust.c").toString())
                .succeeded();
        deployPage("tools", "tools");
        String peer = awaitReplicas(owner(), "tools", 1)
                .getFirst()
                .at("/status/podIP")
                .asText();
        String url = deployPage(neighbour, "calm", "calm");
        awaitPage(url, "calm");
        node = awaitReplicas(neighbour, "calm", 1)
                .getFirst()
                .at("/spec/nodeName")
                .asText();
        String before = conditions();

        try (SteadyRequests requests = steadyRequests(url)) {
            assertThat(count("processes", EXHAUST + "processes; exec busybox sleep 600"))
                    .isBetween(4000, 4096);
            verify();
            assertThat(count("flows", EXHAUST + "flows " + peer)).isEqualTo(300_000);
            verify();
            start("memory", "exec busybox dd if=/dev/zero of=/dev/null bs=1024M count=1");
            start("disk", "busybox dd if=/dev/zero of=/tmp/fill bs=1M count=48; exec busybox sleep 600");
            eventually(() -> assertThat(
                            owner().kubectl("get", "pods,events", "-o", "json").succeeded())
                    .contains("OOMKilled", "ephemeral local storage usage exceeds"));
            verify();
            requests.finish();
            assertThat(requests.answered()).isPositive();
            assertThat(requests.failures()).isEmpty();
        } finally {
            owner().kubectl("delete", "jobs", "--all");
        }
        assertThat(conditions()).contains("Ready=True", "Alive=True").isEqualTo(before);
    }

    /** The neighbour starts a process, resolves a name and opens a connection. */
    @Override
    void verify() {
        assertThat(exec(neighbour, "calm", "busybox wget -qO- http://calm:8080").succeeded())
                .isEqualTo("calm");
    }

    private void start(String job, String script) {
        Path manifest = write("job.yaml", """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: %s}
                spec:
                  backoffLimit: 0
                  template:
                    spec:
                      restartPolicy: Never
                      terminationGracePeriodSeconds: 1
                      nodeSelector: {kubernetes.io/hostname: %s}
                      containers:
                        - name: main
                          image: %s
                          command: [busybox, sh, -c, "%s"]
                          resources:
                            requests: {memory: 64Mi}
                            limits: {memory: 768Mi, ephemeral-storage: 32Mi}
                """.formatted(job, node, imageOf("tools"), script));
        owner().kubectl("apply", "-f", manifest.toString()).succeeded();
    }

    private int count(String job, String script) {
        start(job, script);
        eventually(() ->
                assertThat(owner().kubectl("logs", "job/" + job).succeeded()).isNotBlank());
        return Integer.parseInt(
                owner().kubectl("logs", "job/" + job).succeeded().strip());
    }

    /** The transition times reveal a change between two calls. */
    private String conditions() {
        return setup.admin()
                .kubectl(
                        "get",
                        "node",
                        node,
                        "-o",
                        "jsonpath={range .status.conditions[*]}{.type}={.status} {.lastTransitionTime} {end}")
                .succeeded();
    }
}
