// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.vm;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import net.statemesh.api.Labels;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.validation.ApplicationValidation;
import net.statemesh.api.validation.HostOwners;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.api.vm.VmSettings;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.api.vm.VmStatus;
import net.statemesh.zone.TestZone;
import net.statemesh.zone.plan.application.PodBlueprint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VmPlannerTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String TINY = "image: {source: tiny}, disks: [{name: root, size: 1Gi}]";

    private final VirtualMachine machine =
            YAML.unmarshal("metadata: {namespace: shop, name: demo, uid: vm, generation: 1}", VirtualMachine.class);
    private VmSettings settings = new VmSettings("runner:1", true);
    private Application application;
    private List<Pod> pods = List.of();
    private boolean hasKvmNode;

    @ParameterizedTest
    @CsvSource({
        "true,,false,false",
        "true,,true,true",
        "false,,false,true",
        "false,true,false,false",
        "true,false,false,true"
    })
    void emulatesOnlyWhereAllowedAndNecessary(
            boolean zoneAllows, Boolean customerAllows, boolean hasNode, boolean usesKvm) {
        settings = new VmSettings("runner:1", zoneAllows);
        hasKvmNode = hasNode;
        assertThat(settle(TINY + ", allowEmulation: " + customerAllows).emulated())
                .isEqualTo(!usesKvm);

        PodSpec pod = VmPods.adapt(application, PodBlueprint.podSpec(application, "abcde", TestZone.SETTINGS));
        assertThat(pod.getNodeSelector().containsKey(Labels.NODE_VIRTUALISATION))
                .isEqualTo(usesKvm);
        assertThat(pod.getContainers().getFirst().getResources().getLimits().containsKey(VirtualMachine.KVM_RESOURCE))
                .isEqualTo(usesKvm);
    }

    @Test
    void newRunnerImageAndNewKvmNodeWaitForARestart() {
        settle(TINY);
        settings = new VmSettings("runner:2", true);
        hasKvmNode = true;
        assertThat(next()).isInstanceOf(VmStep.Report.class);

        assertThat(settle(TINY + ", restartNonce: a").emulated()).isFalse();
        assertThat(application.getSpec().containers().getFirst().image()).isEqualTo("runner:2");
    }

    @Test
    void fallsBackToEmulationOnlyAfterLosingItsKvmNode() {
        hasKvmNode = true;
        settle(TINY);
        hasKvmNode = false;
        pods = List.of(pod("current", 0));
        assertThat(settle(TINY).emulated()).isFalse();
        pods = List.of();
        assertThat(settle(TINY).emulated()).isTrue();
    }

    @Test
    void registryImageIsNeededOnlyUntilItIsImported() {
        String spec = TINY.replace("tiny", "example.net/debian");
        assertThat(settle(spec).phase()).isEqualTo(VmStatus.Phase.STARTING);
        assertThat(application.getSpec().initContainers())
                .extracting(ContainerSpec::image)
                .contains("example.net/debian");

        assertThat(settle(spec).phase()).isEqualTo(VmStatus.Phase.RUNNING);
        assertThat(application.getSpec().initContainers()).isEmpty();
    }

    @Test
    void onlyAPowerOffOfTheCurrentPodStopsTheMachine() {
        settle(TINY);
        pods = List.of(pod("earlier", RunnerPod.EXIT_POWERED_OFF), pod("current", 137));
        assertThat(next()).isInstanceOf(VmStep.Report.class);
        pods = List.of(pod("current", RunnerPod.EXIT_POWERED_OFF));
        assertThat(((VmStep.Stop) next()).cause().reason()).isEqualTo(Reason.GUEST_POWERED_OFF);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tiny}|tiny}, memory: 512|spec.memory",
                "tiny}|tiny}, sshKeys: [BEGIN PRIVATE KEY]|spec.sshKeys[0]",
                "tiny|\"http://example.net/a\"|spec.image.checksum",
                "tiny|\"file:///disk\"|spec.image.source",
                "root|\"a,b\"|spec.disks[0].name",
                "1Gi|1Gi, volume: db|spec.disks[0].volume"
            })
    void invalidChangeLeavesTheGuestRunningButCanStopIt(String valid, String invalid, String field) {
        settle(TINY);
        ApplicationSpec running = application.getSpec();
        assertThat(settle(TINY.replace(valid, invalid)).message())
                .startsWith(field)
                .doesNotContain("PRIVATE");
        assertThat(application.getSpec()).isEqualTo(running);
        settle(TINY.replace(valid, invalid) + ", stopped: true");
        assertThat(application.getSpec().stopped()).isTrue();
    }

    @Test
    void pausedProjectStopsTheGuestWithoutChangingItsSpec() {
        settle(TINY);
        application.setStatus(YAML.unmarshal("""
    phase: Pending
    observedGeneration: 1
    conditions: [{type: Serving, status: 'False', reason: OutOfFunds}]
    """, ApplicationStatus.class));
        assertThat(settle(TINY))
                .extracting(VmStatus::phase, VmStatus::reason)
                .containsExactly(VmStatus.Phase.STOPPED, Reason.OUT_OF_FUNDS);
    }

    @Test
    void rejectedImageDiscardsTheEmptyVolumeOnceItsPodIsGone() {
        start(TINY);
        pods = List.of(pod("current", RunnerPod.EXIT_REJECTED_EMPTY));
        assertThat(((VmStep.Stop) next()).cause().emptyClaims()).containsExactly("demo-root");

        machine.getMetadata()
                .setAnnotations(
                        Map.of(StopCause.REASON, Reason.BOOT_DATA_REJECTED, StopCause.EMPTY_CLAIMS, "demo-root"));
        assertThat(settle(TINY + ", stopped: true").phase()).isEqualTo(VmStatus.Phase.STOPPING);
        assertThat(application.getSpec().volumes()).isEmpty();

        pods = List.of();
        VmStep.Discard discard = (VmStep.Discard) next();
        assertThat(discard.claims()).containsExactly("demo-root");
        assertThat(discard.status().phase()).isEqualTo(VmStatus.Phase.FAILED);
        machine.setStatus(discard.status());
        assertThat(next()).isEqualTo(new VmStep.Report(discard.status()));

        machine.getMetadata().setAnnotations(Map.of());
        start(TINY);
        assertThat(application.getSpec().volumes()).hasSize(1);
    }

    @Test
    void volumeIsKeptUnlessTheRunnerAndTheStatusAgreeThatItNeverHadADisk() {
        start(TINY);
        pods = List.of(pod("current", RunnerPod.EXIT_REJECTED));
        assertThat(((VmStep.Stop) next()).cause().emptyClaims()).isEmpty();

        pods = List.of();
        settle(TINY);
        pods = List.of(pod("current", RunnerPod.EXIT_REJECTED_EMPTY));
        assertThat(((VmStep.Stop) next()).cause().emptyClaims()).isEmpty();
    }

    @Test
    void onlyAClaimWithANewVolumeCountsAsCreatedForTheMachine() {
        start(TINY);
        PersistentVolumeClaim claim =
                YAML.unmarshal("metadata: {uid: a}\nspec: {volumeName: pvc-a}", PersistentVolumeClaim.class);
        assertThat(VmPods.isCreatedFor(machine, claim)).isFalse();
        VmPods.mark(application, claim);
        assertThat(VmPods.isCreatedFor(machine, claim)).isTrue();
        claim.getSpec().setVolumeName("pvc-earlier");
        assertThat(VmPods.isCreatedFor(machine, claim)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"false, No schedulable node has KVM", "true, not enough memory"})
    void unschedulableMachineSaysWhy(boolean hasNode, String message) {
        hasKvmNode = hasNode;
        start(TINY + ", allowEmulation: false");
        application.setStatus(YAML.unmarshal("""
            phase: Pending
            observedGeneration: 1
            conditions: [{type: Serving, status: 'False', reason: Unschedulable, message: not enough memory}]
            """, ApplicationStatus.class));

        VmStatus status = ((VmStep.Report) next()).status();
        assertThat(status.phase()).isEqualTo(VmStatus.Phase.FAILED);
        assertThat(status.reason()).isEqualTo(Reason.UNSCHEDULABLE);
        assertThat(status.message()).startsWith(message);
    }

    @Test
    void machineStaysRunningWhileADiskGrows() {
        VmStatus running = settle(TINY);
        machine.getMetadata().setGeneration(2L);
        start(TINY.replace("1Gi", "2Gi"));
        application.getMetadata().setGeneration(2L);

        assertThat(next()).isEqualTo(new VmStep.Report(running));
    }

    @Test
    void neverTakesOverAnotherApplication() {
        settle(TINY);
        machine.getMetadata().setUid("another");
        assertThat(settle(TINY + ", stopped: true").message()).contains("already has an application");
        assertThat(application.getSpec().stopped()).isFalse();
    }

    private VmStep next() {
        return new VmPlanner(machine, application, pods, settings, hasKvmNode).next();
    }

    /** Applies a spec, lets the application serve, and stores the status. */
    private VmStatus settle(String spec) {
        start(spec);
        machine.setStatus(((VmStep.Report) next()).status());
        return machine.getStatus();
    }

    private void start(String spec) {
        machine.setSpec(YAML.unmarshal("---\n{" + spec + "}", VmSpec.class));
        if (next() instanceof VmStep.Apply(ApplicationSpec wanted)) {
            assertThat(ApplicationValidation.check("demo", wanted, TestZone.SETTINGS, HostOwners.UNKNOWN))
                    .isEmpty();
            application = YAML.unmarshal("""
                metadata: {namespace: shop, name: demo, generation: 1, ownerReferences: [{uid: vm}], labels: {statemesh.net/virtual-machine: demo}}
                status: {phase: Serving, observedGeneration: 1, revision: current}
                """, Application.class);
            application.setSpec(YAML.clone(wanted));
        }
    }

    private static Pod pod(String revision, int exitCode) {
        return YAML.unmarshal("""
            metadata: {uid: pod, labels: {statemesh.net/revision: %s}}
            spec: {nodeName: node-1, volumes: [{name: files}, {persistentVolumeClaim: {claimName: demo-root}}]}
            status: {containerStatuses: [{lastState: {terminated: {exitCode: %d}}}]}
            """.formatted(revision, exitCode), Pod.class);
    }
}
