// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.function.Supplier;
import net.statemesh.contract.engine.Answer;
import net.statemesh.contract.engine.Engine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Events, by which StateMesh says what happened, and leases, by which it says who is alive. */
abstract class RecordContract extends Contract {
    private static final String EVENT =
            "{metadata: {name: %s}, involvedObject: {kind: Pod, namespace: %s, name: p, uid: u-1}, reason: Scheduled, message: m,"
                    + " type: Normal, source: {component: statemesh}, firstTimestamp: '2026-01-01T00:00:00Z', lastTimestamp:"
                    + " '2026-01-01T00:00:00Z', count: 1}";

    RecordContract(Supplier<Engine> engine) {
        super(engine);
    }

    @Test
    void eventsAreSelectedByWhatTheyAreAbout() {
        String events = in(namespace, "events");
        admin.create(events, EVENT, "e.1", namespace).succeeded();
        assertThat(admin.get(events + "?fieldSelector=involvedObject.name%3Dp,reason%3DScheduled,type%3DNormal")
                        .names())
                .containsExactly("e.1");
        assertThat(admin.get(events + "?fieldSelector=involvedObject.uid%3Du-2").names())
                .isEmpty();
        Answer counted = admin.merge(events + "/e.1", "{count: 2, lastTimestamp: '2026-01-01T00:01:00Z'}")
                .succeeded();
        assertThat(counted.text("/count")).isEqualTo("2");
    }

    @Test
    void eventBelongsToTheNamespaceOfItsObject() {
        Answer refused =
                admin.create(in(namespace, "events"), EVENT, "e.1", "elsewhere").refused(422, "Invalid");
        assertThat(refused.fields()).containsExactly("involvedObject.namespace");
    }

    @Test
    void leaseKeepsMicroseconds() {
        String leases = "/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases";
        admin.create(
                        leases,
                        "{metadata: {name: l}, spec: {holderIdentity: a, renewTime: '2026-01-01T00:00:00.123456Z'}}")
                .succeeded();
        assertThat(admin.get(leases + "/l").text("/spec/renewTime")).isEqualTo("2026-01-01T00:00:00.123456Z");
    }

    /** As Helm's releases do, which are often nearly as large as they may be. */
    @Test
    @Tag("slow")
    void secretHoldsAMebibyteOfWhatItStandsFor() {
        String secrets = in(namespace, "secrets");
        String secret = "{metadata: {name: s}, data: {x: %s}}";
        int most = 1 << 20;
        admin.create(secrets, secret, Base64.getEncoder().encodeToString(new byte[most + 1]))
                .refused(422, "Invalid");
        admin.create(secrets, secret, Base64.getEncoder().encodeToString(new byte[most]))
                .succeeded();
    }

    /** Go clients read and write no other form. */
    @Test
    void leaseHasSixDigitsOfFractionAndUniversalTime() {
        String leases = "/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases";
        Answer lease = admin.create(
                        leases,
                        "{metadata: {name: l}, spec: {renewTime: '2026-01-01T00:00:00.000000Z', acquireTime:"
                                + " '2026-01-01T02:00:00.500000+02:00'}}")
                .succeeded();
        assertThat(lease.text("/spec/renewTime")).isEqualTo("2026-01-01T00:00:00.000000Z");
        assertThat(lease.text("/spec/acquireTime")).isEqualTo("2026-01-01T00:00:00.500000Z");
        assertThat(admin.merge(leases + "/l", "{spec: {renewTime: soon}}").code())
                .isIn(400, 422);
    }

    @Test
    void timesOfEventsAreWholeSeconds() {
        Answer event = admin.create(
                        in(namespace, "events"),
                        "{metadata: {name: e}, involvedObject: {namespace: %s}, firstTimestamp: '2026-01-01T00:00:00.987654321Z'}",
                        namespace)
                .succeeded();
        assertThat(event.text("/firstTimestamp")).isEqualTo("2026-01-01T00:00:00Z");
    }

    @Test
    void leaseIsTakenOverByOneOnly() {
        String leases = "/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases";
        String seen = admin.create(leases, "{metadata: {name: l}, spec: {holderIdentity: a}}")
                .succeeded()
                .resourceVersion();
        String take = "{metadata: {name: l, resourceVersion: '%s'}, spec: {holderIdentity: %s}}";
        admin.replace(leases + "/l", take, seen, "b").succeeded();
        admin.replace(leases + "/l", take, seen, "c").refused(409, "Conflict");
        assertThat(admin.get(leases + "/l").text("/spec/holderIdentity")).isEqualTo("b");
    }

    /** What concerns no project is told in the namespace that every cluster has. */
    @Test
    void eventAboutANodeIsInTheDefaultNamespace() {
        String name = uniqueName("node");
        String event =
                "{metadata: {name: %1$s}, involvedObject: {kind: Node, name: %1$s, uid: %1$s}, reason: NodeDead, message: m,"
                        + " type: Warning, source: {component: statemesh}, firstTimestamp: '2026-01-01T00:00:00Z', lastTimestamp:"
                        + " '2026-01-01T00:00:00Z', count: 1}";
        admin.create(in("default", "events"), event, name).succeeded();
        assertThat(admin.get("/api/v1/events?fieldSelector=involvedObject.kind%3DNode,involvedObject.name%3D" + name)
                        .names())
                .containsExactly(name);
        assertThat(admin.create(in(namespace, "events"), event, name)
                        .refused(422, "Invalid")
                        .fields())
                .containsExactly("involvedObject.namespace");
        admin.delete(in("default", "events/" + name)).succeeded();
    }

    /** A leader that renews a Lease which somebody has deleted makes it anew; it is still the only one that can. */
    @Test
    void leaseThatIsGoneIsMadeAnewByItsRenewal() {
        String leases = "/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases";
        Answer held = admin.create(leases, "{metadata: {name: l}, spec: {holderIdentity: a}}")
                .succeeded();
        admin.delete(leases + "/l").succeeded();
        String renewal = "{metadata: {name: l, resourceVersion: '%s'}, spec: {holderIdentity: %s}}";
        Answer renewed = admin.replace(leases + "/l", renewal, held.resourceVersion(), "a");
        assertThat(renewed.code()).isEqualTo(201);
        assertThat(renewed.uid()).isNotEqualTo(held.uid());
        admin.replace(leases + "/l", renewal, held.resourceVersion(), "b").refused(409, "Conflict");
    }

    @Test
    void durationOfALeaseIsPositive() {
        String leases = "/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases";
        Answer refused = admin.create(
                        leases, "{metadata: {name: l}, spec: {leaseDurationSeconds: 0, leaseTransitions: -1}}")
                .refused(422, "Invalid");
        assertThat(refused.fields()).containsExactlyInAnyOrder("spec.leaseDurationSeconds", "spec.leaseTransitions");
    }
}
