// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import net.statemesh.acceptance.Shell;

/** An operator's machine serves the zone, leaves it, and joins again with a single-use invitation. The administrator then revokes it. */
final class MachinesJourney extends Journey implements Journey.WithFinish {
    private static final int STORAGE_STATUS_PORT = 10_272;

    MachinesJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        deployPage("guest", "a stranger's code");
        String pod = awaitReplicas(owner(), "guest", 1)
                .getFirst()
                .at("/metadata/uid")
                .asText();
        assertThat(owner().run(
                                "find",
                                "/sys/fs/cgroup",
                                "-path",
                                "*/pod" + pod + "/pids.max",
                                "-exec",
                                "cat",
                                "{}",
                                "+")
                        .out())
                .as("the limit that protects the operator's machine from a fork bomb")
                .isEqualTo("4096\n");
        String limits = exec(owner(), "guest", "ulimit -Sn; ulimit -Hn").succeeded();
        List<Long> openFiles = limits.lines().map(Long::valueOf).toList();
        assertThat(openFiles.getFirst()).isGreaterThanOrEqualTo(Math.min(65_536, openFiles.getLast() - 1));
        String message = "jsonpath={.status.conditions[?(@.type=='RuntimeVulnerable')].message}";
        eventually(() -> {
            Shell.Result runtime = setup.admin().kubectl("get", "node", "node-1", "-o", message);
            assertThat(runtime.succeeded()).containsPattern("(runc|containerd) \\d+\\.\\d+");
        });
        eventually(() -> {
            List<String> releases = on(Setup.CONTROL_MACHINE, "statemesh zone upgrade --status -o json")
                    .json()
                    .findValuesAsText("release");
            assertThat(releases)
                    .hasSize(setup.zone().nodes().size() + 1)
                    .doesNotContain("")
                    .containsOnly(releases.getFirst());
        });
        assertThat(owner().statemesh("zone", "invite", "-", "--name", "mine").exitCode())
                .isEqualTo(4);
        assertThat(owner().statemesh("node", "revoke", "node-1", "--yes").exitCode())
                .isEqualTo(4);
    }

    /** Each machine's certificate reads what a node needs, and no Secret. */
    @Override
    void verify() {
        setup.zone().nodes().stream()
                .filter(node -> !setup.poweredOff().contains(node))
                .forEach(node -> {
                    eventually(() -> assertThat(request(node, "services")).contains("ServiceList"));
                    assertThat(request(node, "secrets")).contains("Forbidden");
                });
    }

    @Override
    public void finish() throws IOException {
        String node = setup.nodesByLoad().getFirst();
        try (AlertWebhook hook = AlertWebhook.setFor(setup)) {
            assertThat(owner().statemesh("zone", "alerts", "remove").exitCode()).isEqualTo(4);
            assertThat(on(
                                    node,
                                    "echo " + hook.url().replace("http:", "https:")
                                            + " | statemesh node alerts set --webhook-file -")
                            .err())
                    .contains("address is not allowed");
            on(node, "statemesh node alerts remove").succeeded();
            leaveAndRejoin(node);
            eventually(() -> assertThat(hook.hasSeenWatchdog()).isTrue());
        }
    }

    private void leaveAndRejoin(String node) {
        String name = customer.name();
        String join = setup.zone().joinCommand(node);

        wakeStorage(node);
        for (String service : List.of("mesh", "node-service", "tower", "storage")) {
            assertThat(niceness(node, service))
                    .as("the nice value of %s, which must not wait behind an image pull", service)
                    .isLessThan(niceness(node, "containerd"));
        }
        assertThat(on(node, "statemesh node earnings").succeeded()).contains("Workloads", " to claim");
        assertThat(on(node, "statemesh node leave --yes 2>&1").succeeded()).contains("node earnings --claim");
        assertThat(on(node, "statemesh node earnings --claim").succeeded()).contains("has left zone", " paid");
        assertThat(setup.zone().nodes()).doesNotContain(node);
        assertThat(on(node, join).err()).contains("SM-ENROLL-004", "its operator left");

        setup.admin().ok("zone", "invite", setup.zone().invitationOf(node).toString(), "--name", name);
        on(node, join).succeeded();
        assertThat(setup.zone().nodes()).contains(name);

        assertRevocationDisconnects(node, name);
        assertThat(on(node, join).err()).contains("SM-ENROLL-004", "it was stolen");
    }

    /** The service still sleeps if no other journey has needed a volume. */
    private void wakeStorage(String node) {
        String patch = "--patch={\"data\": {\"woken-nodes\": \"" + node + "\"}}";
        setup.admin()
                .kubectl("-n", "statemesh-volumes", "patch", "configmap", "directory", "--type=merge", patch)
                .succeeded();
        eventually(() -> assertThat(on(node, "cat /proc/net/tcp /proc/net/tcp6").out())
                .as("a socket that listens on the status port of the storage service")
                .containsPattern(":%04X 0+:0000 0A".formatted(STORAGE_STATUS_PORT)));
    }

    private void assertRevocationDisconnects(String machine, String node) {
        String throughTheMesh = "timeout %d bash -c 'exec 3<>/dev/tcp/10.32.0.1/6443'";
        on(machine, throughTheMesh.formatted(RESPONSE_SECONDS)).succeeded();

        setup.admin().ok("node", "revoke", node, "--reason", "it was stolen", "--yes");

        eventually(() -> assertThat(
                        on(machine, throughTheMesh.formatted(DENIAL_SECONDS)).exitCode())
                .isNotZero());
        eventually(() -> assertThat(request(machine, "services")).contains("Forbidden", "the node was revoked"));
        assertThat(setup.zone().nodes()).doesNotContain(node);
    }

    /** Lists a resource with curl and the machine's certificate, at the API server's public address. */
    private String request(String machine, String resource) {
        String url = "https://10." + setup.file("zone.json").path("network").asInt() + ".0.2:6443/api/v1/" + resource;
        String curl = "curl -sS -m " + RESPONSE_SECONDS + " --cacert ca.crt --cert client.crt --key tls.key " + url;
        return on(machine, "cd /etc/statemesh/node; " + curl).succeeded();
    }

    private Shell.Result on(String machine, String script) {
        return setup.admin().on(machine, script);
    }

    private int niceness(String node, String service) {
        String pid = Long.toString(setup.pidOf(node, service));
        return Integer.parseInt(
                owner().run("ps", "-o", "ni=", "-p", pid).succeeded().strip());
    }
}
