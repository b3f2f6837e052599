// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static net.statemesh.zone.TestZone.await;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.api.vm.VmSettings;
import net.statemesh.api.vm.VmStatus;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.contract.StateMeshCommand;

/** A virtual machine whose guest migrates and then powers off. It stays until its project is deleted. */
record PlayedMachines(PlayedCloud zone, String project) {
    void run() {
        KubernetesClient admin = zone.admin();
        admin.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .edit(settings -> settings.edit()
                        .addToData(VmSettings.RUNNER_IMAGE, "runner:1")
                        .build());
        Resource<VirtualMachine> machine = admin.resources(VirtualMachine.class)
                .inNamespace(project)
                .resource(admin.getKubernetesSerialization().unmarshal("""
            metadata: {name: played-vm}
            spec: {allowEmulation: true, memory: 128Mi, image: {source: tiny}, disks: [{name: root, size: 1Gi}]}
            """, VirtualMachine.class));
        machine.create();
        VmStatus source =
                await().until(() -> machine.get().getStatus(), status -> status.phase() == VmStatus.Phase.RUNNING);
        StateMeshCommand operator = zone.commands("admin", "system:masters");
        operator.run("node", "drain", source.node(), "--no-wait");
        await().until(() ->
                admin.pods().inNamespace(project).withName(source.pod()).get() == null);
        operator.run("node", "uncordon", source.node());
        String pod = await().until(() -> machine.get().getStatus().pod(), name -> name.contains("-incoming-"));
        admin.pods()
                .inNamespace(project)
                .withName(pod)
                .editStatus(running -> running.edit()
                        .editStatus()
                        .editFirstContainerStatus()
                        .withNewLastState()
                        .withNewTerminated()
                        .withExitCode(RunnerPod.EXIT_POWERED_OFF)
                        .endTerminated()
                        .endLastState()
                        .endContainerStatus()
                        .endStatus()
                        .build());
        await().until(() -> machine.get().getStatus().phase() == VmStatus.Phase.STOPPED);
    }

    /** The played nodes make every pod ready, so the rejection is recorded as the master would record it. */
    void rejectImage() {
        KubernetesClient admin = zone.admin();
        Resource<VirtualMachine> machine = admin.resources(VirtualMachine.class)
                .inNamespace(project)
                .resource(admin.getKubernetesSerialization().unmarshal("""
            metadata: {name: played-bad}
            spec: {stopped: true, image: {source: tiny}, disks: [{name: root, size: 1Gi}, {name: data, size: 1Gi}]}
            """, VirtualMachine.class));
        machine.create();
        PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
        List<Resource<PersistentVolumeClaim>> claims = Stream.of("played-bad-root", "played-bad-data")
                .map(admin.persistentVolumeClaims().inNamespace(project)::withName)
                .toList();
        for (Resource<PersistentVolumeClaim> claim : claims) {
            String uid =
                    await().until(claim::get, Objects::nonNull).getMetadata().getUid();
            claim.patch(merge, "{\"spec\":{\"volumeName\":\"" + VolumeNames.idOfClaim(uid) + "\"}}");
        }
        machine.patch(merge, """
            {"metadata": {"annotations": {"statemesh.net/stop-reason": "BootDataRejected", "statemesh.net/empty-claims": "played-bad-root,played-bad-data"}}}
            """);
        await().until(() ->
                claims.stream().map(Resource::get).allMatch(claim -> claim == null || claim.isMarkedForDeletion()));
        machine.delete();
    }
}
