// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.node.Isolation;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.Seat;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.project.Profile;
import net.statemesh.api.project.ProjectIsolation;
import net.statemesh.zone.plan.project.PodIsolation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodIsolationTest {
    private final SchedulingCore core = new SchedulingCore();
    private long now;
    private int pods;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AUTO | 6.8.0-45-generic | runc | '' | USER_NAMESPACE on a
            AUTO | 5.15.0-91-generic | runc | '' | NONE on a
            AUTO | unknown | runc | '' | NONE on a
            NONE | 7.0 | runc | '' | NONE on a
            AUTO | 7.0 | runsc | '' | USER_NAMESPACE on a
            AUTO | 7.0 | runc | hostUsers: true | NONE on a
            AUTO | 7.0 | runc | securityContext: {fsGroup: 65536} | NONE on a
            AUTO | 7.0 | runc | initContainers: [{resources: {limits: {statemesh.net/kvm: 1}}}] | NONE on a
            AUTO | 6.8 | runc | volumes: [{persistentVolumeClaim: {claimName: ReadWriteOnce}}] | USER_NAMESPACE on a
            AUTO | 6.8 | runc | volumes: [{persistentVolumeClaim: {claimName: ReadWriteMany}}] | NONE on a
            AUTO | 6.8 | runc | volumes: [{persistentVolumeClaim: {claimName: missing}}] | NONE on a
            AUTO | 6.12 | runc | volumes: [{persistentVolumeClaim: {claimName: ReadWriteMany}}] | USER_NAMESPACE on a
            USER_NAMESPACE | 6.3 | runc | hostUsers: true | USER_NAMESPACE on a
            USER_NAMESPACE | 6.2 | runc | '' | without user namespaces
            SANDBOX | 7.0 | runc | '' | without gVisor
            SANDBOX | 5.15 | runsc | runtimeClassName: other | SANDBOX on a
            SANDBOX | 7.0 | runsc | volumes: [{persistentVolumeClaim: {claimName: ReadWriteMany}}] | file systems in a sandbox
            """)
    void projectPodAndNodeDecideTheIsolation(
            ProjectIsolation project, String kernel, String handler, String field, String outcome) {
        core.putNode(node("a", kernel, handler), now);

        assertThat(schedule(create(project, field))).contains(outcome);
    }

    @Test
    void nodeOfAnEarlierReleaseMountsFileSystemsWithoutAUserNamespace() {
        Node node = node("a", "6.12", "runc");
        node.getStatus().getConditions().removeLast();
        core.putNode(node, now);

        assertThat(schedule(create(
                        ProjectIsolation.AUTO, "volumes: [{persistentVolumeClaim: {claimName: ReadWriteMany}}]")))
                .isEqualTo("NONE on a");
    }

    @Test
    void sandboxDoesNotRunWithABandwidthLimitThatItCouldExceed() {
        core.putNode(node("a", "6.12", "runsc"), now);
        Pod pod = create(ProjectIsolation.NONE, "runtimeClassName: gvisor");
        pod.getMetadata().setAnnotations(Map.of("kubernetes.io/egress-bandwidth", "1M"));

        assertThat(schedule(pod)).contains("unable to limit the bandwidth");
    }

    @Test
    void batchFillsNodesWithAndWithoutSupport() {
        core.putNode(node("a", "6.8", "runc"), now);
        core.putNode(node("b", "6.1", "runc"), now);

        List<Pod> batch = Stream.generate(() -> create(ProjectIsolation.AUTO, ""))
                .limit(4)
                .toList();

        assertThat(batch)
                .map(this::schedule)
                .containsExactlyInAnyOrder("USER_NAMESPACE on a", "USER_NAMESPACE on a", "NONE on b", "NONE on b");
    }

    @Test
    void podsThatWereNeverCreatedReserveNothingAndAreForgotten() {
        core.putNode(node("a", "6.8", "runc"), now);
        core.putNode(node("b", "6.1", "runc"), now);
        String before = core.ledger().fingerprint();
        create(ProjectIsolation.AUTO, "");

        assertThat(core.ledger().fingerprint()).isEqualTo(before);
        now += Forecast.LIFETIME_MILLIS;
        assertThat(schedule(create(ProjectIsolation.AUTO, ""))).isEqualTo("USER_NAMESPACE on a");
    }

    @Test
    void operatorWhoRequiresUserNamespacesGetsPodsOnlyWithSupport() {
        OperatorSettings strict = new OperatorSettings(Map.of("require-isolation", "user-namespace"));
        for (Node node : List.of(node("a", "6.1", "runc"), node("b", "6.8", "runc"))) {
            core.put(NodeFacts.of(node, Seat.WITHOUT_ELECTIONS, false, PriceList.NONE, strict, Assessment.NONE), now);
        }
        core.putNode(node("c", "6.1", "runc"), now);

        assertThat(schedule(create(ProjectIsolation.AUTO, ""))).isEqualTo("USER_NAMESPACE on b");
        assertThat(schedule(create(ProjectIsolation.NONE, ""))).isEqualTo("NONE on c");
    }

    /** A claim is named after its access mode. */
    private Pod create(ProjectIsolation project, String field) {
        Pod pod = Serialization.unmarshal("""
                metadata: {namespace: shop, name: web-%d}
                spec: {containers: [{name: main, resources: {requests: {cpu: 1}}}], %s}
                """.formatted(++pods, field), Pod.class);
        return new PodIsolation(
                        claim -> Optional.of(claim)
                                .filter(name -> name.startsWith("Read"))
                                .map(mode -> Serialization.unmarshal(
                                        "spec: {accessModes: [" + mode + "]}", PersistentVolumeClaim.class)),
                        isolated -> core.wouldSupport(PodRequest.of(isolated, Profile.CLOUD), now))
                .applyTo(pod, project);
    }

    private String schedule(Pod pod) {
        pod.getMetadata().setUid(pod.getMetadata().getName());
        core.want(PodRequest.of(pod, Profile.CLOUD), null, now);
        return switch (core.next(now).orElseThrow()) {
            case Step.Bind bind ->
                Isolation.of(pod) + " on "
                        + bind.choices().getFirst().decision().node().orElseThrow();
            case Step.Wait wait -> wait.message();
        };
    }

    private static Node node(String name, String kernel, String handler) {
        return Serialization.unmarshal("""
                metadata: {name: %s}
                status:
                  allocatable: {cpu: 2, memory: 4Gi, pods: 10}
                  conditions: [{type: Ready, status: "True"}, {type: FileSystemIdmap, status: "True"}]
                  nodeInfo: {kernelVersion: "%s"}
                  runtimeHandlers: [{features: {userNamespaces: true}}, {name: %s}]
                """.formatted(name, kernel, handler), Node.class);
    }
}
