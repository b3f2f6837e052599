// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.deletion;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmView;
import net.statemesh.cli.store.VolumeView;

/** Deletes a virtual machine and the volumes that were created for it. */
public record MachineDeletion(ProjectVms machines) {
    /** The deleted machine, and whether its guest has shut down in time. */
    public record Result(VmView machine, boolean isGone) {}

    /** The timeout is for the guest's shutdown. With zero, the operation does not wait. */
    public Operation<Result> plan(String name, boolean keepDisks, Duration timeout) {
        VmView machine = machines.find(name);
        machines.api().checkDeletion(machines.path(name));
        boolean hasNameConflict = machines.api()
                .find(ApiPaths.application(machines.project(), name))
                .filter(application -> !owns(machine, application))
                .isPresent();
        List<VolumeView> used = hasNameConflict ? List.of() : machines.volumesOf(machine);
        List<VolumeView> deleted = used.stream()
                .filter(volume -> !keepDisks
                        && ProjectVms.belongsTo(machine, volume)
                        && machines.volumes().isUsedOnlyBy(volume.name(), name))
                .toList();
        List<VolumeView> kept =
                used.stream().filter(volume -> !deleted.contains(volume)).toList();
        return new Operation<>(describe(name, deleted, kept), listener -> {
            machines.recordDisks(machine, used);
            boolean isGone = remove(machine, timeout);
            deleted.forEach(volume -> new VolumeDeletion(machines.volumes()).deleteReleased(volume, listener));
            kept.forEach(volume -> listener.done("kept  volume " + volume.name()));
            return new Result(machine, isGone);
        });
    }

    private OperationPlan describe(String name, List<VolumeView> deleted, List<VolumeView> kept) {
        List<String> names = deleted.stream().map(VolumeView::name).toList();
        OperationPlan.Builder plan = OperationPlan.asking("Delete the virtual machine '" + name + "'"
                        + (names.isEmpty() ? "?" : " and the " + Sentences.named("volume", names) + "?"))
                .changes("The virtual machine '" + name + "' is deleted.")
                .stops("The guest shuts down, and its addresses no longer respond.");
        new Attachments(machines.api(), machines.project()).describeDomains(name, plan);
        deleted.forEach(volume -> new VolumeDeletion(machines.volumes()).describe(volume, false, plan));
        Charges charges = new Charges(machines.api(), machines.project());
        for (VolumeView volume : kept) {
            String subject = "The volume '" + volume.name() + "'";
            plan.stays(subject + " stays with its data.");
            charges.continueFor(subject, Charges.partsOf(volume), plan);
        }
        return plan.build();
    }

    /** Deletes the machine but not its volumes. Returns whether its application and pod were gone in time. */
    public boolean remove(VmView machine, Duration timeout) {
        ApiClient api = machines.api();
        String project = machines.project();
        api.delete(machines.path(machine.name()));
        String pod = machine.status().pod();
        return Removals.awaitGone(
                        api, ApiPaths.applications(project), machine.name(), found -> owns(machine, found), timeout)
                && (pod == null || Removals.awaitGone(api, Dependent.Kind.POD.path(project), pod, _ -> true, timeout));
    }

    private static boolean owns(VmView machine, JsonNode application) {
        return application.at("/metadata/ownerReferences/0/uid").asText().equals(machine.uid());
    }
}
