// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.admission;

import static net.statemesh.contract.admission.GuardedZone.DRY_RUN;
import static net.statemesh.contract.admission.GuardedZone.assertDenied;

import java.util.List;
import net.statemesh.api.node.NodeGrant;
import net.statemesh.contract.engine.ApiClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node can and cannot report about itself and its pods. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class NodeGrants {
    private static final String NODE = "/api/v1/nodes/edge";
    private static final String PODS = "/api/v1/namespaces/shop/pods";

    private final GuardedZone zone;
    private final ApiClient node;

    NodeGrants(GuardedZone zone) {
        this.zone = zone;
        List<String> groups = NodeGrant.groups("10.32.4.1", "10.32.32.0/24");
        node = zone.user("system:node:edge", "system:nodes", groups.getFirst(), groups.getLast());
    }

    @BeforeAll
    final void enroll() {
        zone.kubelet().die("edge");
        zone.administrator.create("/api/v1/nodes", """
                metadata:
                  name: edge
                  labels: {statemesh.net/operator: bob}
                  annotations:
                    statemesh.net/cordoned-by: admin
                    grant.statemesh.net/address: 10.32.4.1
                    grant.statemesh.net/cpu: '2'
                    grant.statemesh.net/memory: 4Gi
                    grant.statemesh.net/pods: '110'
                spec: {unschedulable: true}
                status: {conditions: [{type: Elected, status: 'False'}]}
                """).succeeded();
        zone.administrator
                .create(PODS, "{metadata: {name: hosted}, spec: {nodeName: edge, containers: [{name: c, image: i}]}}")
                .succeeded();
    }

    @Test
    void honestReportsAreAccepted() {
        node.patch(NODE + "/status" + DRY_RUN, ApiClient.STRATEGIC_PATCH, """
                metadata:
                  labels: {kubernetes.io/os: linux, kubernetes.io/hostname: edge}
                  annotations: {csi.volume.kubernetes.io/nodeid: '{}', statemesh.net/walls: 'true'}
                status:
                  capacity: {cpu: '8'}
                  allocatable: {cpu: 2000m, memory: 4194304Ki, pods: '110'}
                  addresses: [{type: InternalIP, address: 10.32.4.1}, {type: Hostname, address: edge}]
                  conditions: [{type: Ready, status: 'True'}]
                """).succeeded();
        node.merge(NODE + DRY_RUN, "{metadata: {annotations: {statemesh.net/publishes-settings: 'true'}}}")
                .succeeded();
        node.merge(NODE + DRY_RUN, "{metadata: {annotations: {statemesh.net/drained-by: its operator}}}")
                .succeeded();
        node.merge(PODS + "/hosted/status" + DRY_RUN, "{status: {podIP: 10.32.32.7, hostIP: 10.32.4.1}}")
                .succeeded();
        node.merge(PODS + "/hosted/status" + DRY_RUN, "{status: {phase: Failed}}")
                .succeeded();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            labels: {statemesh.net/operator: carol} | its label statemesh.net/operator
            labels: null | its label statemesh.net/operator
            labels: {statemesh.net/only-project: shop} | its label statemesh.net/only-project
            labels: {kubernetes.io/hostname: node-1} | its label kubernetes.io/hostname
            annotations: {grant.statemesh.net/cpu: '64'} | its annotation grant.statemesh.net/cpu
            annotations: {statemesh.net/cordoned-by: ''} | its annotation statemesh.net/cordoned-by
            finalizers: [example.com/stay] | metadata.finalizers
            """)
    void metadataIsTheZones(String change, String message) {
        assertDenied(node.merge(NODE, "{metadata: {%s}}", change), message);
        assertDenied(node.merge(NODE + "/status", "{metadata: {%s}}", change), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            allocatable: {cpu: 2001m} | status.allocatable.cpu is 2001m, but the node's grant allows at most 2
            allocatable: {memory: 1Ti} | status.allocatable.memory is 1Ti
            capacity: {pods: '500'} | status.allocatable.pods is 500
            addresses: [{type: ExternalIP, address: 10.32.4.1}] | has ExternalIP 10.32.4.1
            addresses: [{type: InternalIP, address: 10.32.0.1}] | has InternalIP 10.32.0.1
            conditions: [{type: Alive, status: 'True'}] | its condition Alive
            conditions: [] | Elected
            """)
    void statusStaysWithinTheGrant(String change, String message) {
        assertDenied(node.merge(NODE + "/status", "{status: {%s}}", change), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            status: {podIP: 10.32.33.7} | status.podIP is 10.32.33.7
            status: {podIP: 10.32.32.7, podIPs: [{ip: 10.32.32.7}, {ip: 'fd00::1'}]} | status.podIP is fd00::1
            status: {hostIP: 10.32.4.2} | status.hostIP is 10.32.4.2
            metadata: {annotations: {statemesh.net/ports: '{}'}} | annotations or finalizers
            """)
    void podsStayWithinTheGrant(String change, String message) {
        assertDenied(node.merge(PODS + "/hosted/status", "{%s}", change), message);
    }

    @Test
    void certificateWithoutAGrantReportsNoPodAddress() {
        assertDenied(
                zone.user("system:node:edge", "system:nodes")
                        .merge(PODS + "/hosted/status", "{status: {podIP: 10.32.32.7}}"),
                "outside the pod range");
    }

    @Test
    void nodeCannotUncordonItselfOrChooseItsRange() {
        assertDenied(node.merge(NODE, "{spec: {unschedulable: false}}"), "may not uncordon");
        assertDenied(node.merge(NODE, "{spec: {podCIDR: 10.32.33.0/24}}"), "spec.podCIDR");
    }

    @Test
    void deletedNodeCannotRegisterAgain() {
        assertDenied(
                zone.user("system:node:gone", "system:nodes").create("/api/v1/nodes", "{metadata: {name: gone}}"),
                "may not create nodes");
    }
}
