// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import net.statemesh.acceptance.Shell;
import net.statemesh.load.SteadyRequests;

/** Each step uses the node on which the application's only replica runs. */
final class OperatorLimitsJourney extends Journey {
    private final Set<String> changed = new HashSet<>();
    private String url = "";

    OperatorLimitsJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() throws InterruptedException {
        url = deployPage("guest", "guest");
        verify();
        try (SteadyRequests requests = steadyRequests(url)) {
            refuseProject(currentNode());
            limitDisk(currentNode());
            pause(currentNode());
            requests.finish();
            assertThat(requests.answered()).isPositive();
            assertThat(requests.failures()).isEmpty();
        }
        owner().ok("apps", "delete", "guest", "--yes");
    }

    /** Takes the only step that leaves the pods of other projects where they are. */
    void performRefusal() {
        url = deployPage("guest", "guest");
        refuseProject(currentNode());
        verify();
        owner().ok("apps", "delete", "guest", "--yes");
    }

    @Override
    void verify() {
        awaitPage(url, "guest");
    }

    private void refuseProject(String node) {
        assertThat(on(node, "workloads -o json").json().findValuesAsText("project"))
                .contains(customer.name());
        on(node, "set --refuse-projects " + customer.name()).succeeded();
        awaitMoveFrom(node);

        assertThat(setup.admin()
                        .kubectl("get", "lease", "-n", "kube-node-lease", node, "-o", "json")
                        .succeeded())
                .contains(customer.name());
        assertThat(setup.admin()
                        .kubectl(
                                "get",
                                "lease",
                                "-n",
                                "kube-node-lease",
                                node,
                                "--as=system:node:" + currentNode(),
                                "--as-group=system:nodes")
                        .all())
                .contains("Forbidden");
        on(node, "set --refuse-projects ''").succeeded();
        changed.remove(node);
    }

    private void limitDisk(String node) {
        on(node, "set --disk 1Mi").succeeded();
        awaitMoveFrom(node);
        on(node, "set --disk ''").succeeded();
        changed.remove(node);
    }

    private void pause(String node) {
        on(node, "pause --for 10m --timeout 5m").succeeded();
        assertThat(currentNode()).isNotEqualTo(node);
        on(node, "resume").succeeded();
        changed.remove(node);
    }

    private void awaitMoveFrom(String node) {
        eventually(
                () -> assertThat(owner().kubectl("get", "pods", "-l", "statemesh.net/application=guest", "-o", "json")
                                .json()
                                .findValuesAsText("nodeName"))
                        .isNotEmpty()
                        .doesNotContain(node));
    }

    private String currentNode() {
        return awaitReplicas(owner(), "guest", 1)
                .getFirst()
                .at("/spec/nodeName")
                .asText();
    }

    private Shell.Result on(String node, String arguments) {
        changed.add(node);
        return setup.admin().on(node, "statemesh node " + arguments);
    }

    @Override
    public void close() {
        changed.forEach(
                node -> setup.admin()
                        .on(
                                node,
                                "statemesh node set --refuse-projects '' --disk '' --timeout 30s; statemesh node resume --timeout 30s"));
    }
}
