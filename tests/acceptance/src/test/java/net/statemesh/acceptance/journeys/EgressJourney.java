// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import net.statemesh.acceptance.Actor;

/** A pod calls a server in a namespace behind the control machine, which responds with the caller's address and port. */
final class EgressJourney extends Journey {
    private static final String SERVER = "203.0.113.9";
    private static final String GATEWAY = "192.0.2.1";
    private static final String FIXED = "192.0.2.50";

    private static final String START_SERVER = """
            set -e
            ip netns add outside
            ip link add outside up type veth peer name eth0 netns outside
            ip address add %2$s/24 dev outside
            ip address add %3$s dev outside
            printf 'link set eth0 up\\naddress add 192.0.2.2/24 dev eth0\\naddress add %1$s dev eth0\\n' |
              nsenter --net=/run/netns/outside ip -batch -
            ip route add %1$s via 192.0.2.2
            nsenter --net=/run/netns/outside setsid timeout 30m socat -t 10 TCP4-LISTEN:80,fork \
              SYSTEM:'echo $SOCAT_PEERADDR $SOCAT_PEERPORT' </dev/null >/dev/null 2>&1 &
            echo $! >/run/outside.pid
            """.formatted(SERVER, GATEWAY, FIXED);

    private final Actor admin = setup.admin();
    private final Deque<Runnable> undo = new ArrayDeque<>();
    private JsonNode pod;

    EgressJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        undo.push(() -> admin.on(
                Setup.CONTROL_MACHINE,
                "kill $(cat /run/outside.pid); rm /run/outside.pid; ip link delete outside; ip netns delete outside"));
        admin.on(Setup.CONTROL_MACHINE, START_SERVER).succeeded();
        undo.push(() -> admin.kubectl("delete", "project", customer.name(), "--wait=false"));
        deployPage("caller", "caller");
        pod = awaitReplicas(owner(), "caller", 1).getFirst();
        String node = pod.at("/spec/nodeName").asText();
        assertThat(admin.statemesh("zone", "egress", "assign", customer.name(), FIXED)
                        .all())
                .contains("is disabled");
        undo.push(() -> admin.statemesh("zone", "egress", "disable", "--yes"));
        admin.ok("zone", "egress", "enable");

        // The rule keeps the test's packets inside the zone, whatever the node does.
        undo.push(() -> admin.on(node, "statemesh node set --egress direct; ip rule delete prohibit to " + SERVER));
        admin.on(node, "ip rule add priority 32000 prohibit to " + SERVER + " && statemesh node set --egress zone")
                .succeeded();
        awaitSource(GATEWAY);

        assertThat(owner().kubectl("label", "namespace", customer.name(), "statemesh.net/egress-address=" + FIXED)
                        .all())
                .contains("forbidden");
        admin.ok("zone", "egress", "assign", customer.name(), FIXED);
        verify();
        admin.ok("zone", "egress", "unassign", customer.name());
        awaitSource(GATEWAY);
    }

    @Override
    void verify() {
        awaitSource(FIXED);
        String trace = "statemesh abuse trace -o json " + call().replace(' ', ':') + " " + Instant.now();
        JsonNode found = admin.on(Setup.CONTROL_MACHINE, trace).json();
        assertThat(found.path("project").asText()).isEqualTo(customer.name());
        assertThat(json(admin, "zone", "egress", "status")
                        .path("addresses")
                        .path(customer.name())
                        .asText())
                .isEqualTo(FIXED);
    }

    private void awaitSource(String address) {
        eventually(() -> assertThat(call()).startsWith(address + " "));
    }

    private String call() {
        return exec(owner(), pod, "busybox nc -w 5 " + SERVER + " 80 </dev/null")
                .succeeded()
                .strip();
    }

    @Override
    public void close() {
        undo.forEach(Runnable::run);
    }
}
