// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmView;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.VolumeView;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vms delete}. */
final class DeleteVm extends VmChange {
    @Option(
            names = "--keep-disks",
            description =
                    "Keep the volumes. Otherwise those that were created for the machine are deleted, and can be restored for 7 days.")
    private boolean keepDisks;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    DeleteVm(Session session) {
        super(session);
    }

    @Override
    int run(ProjectVms machines, Console console) {
        VmView machine = machines.find(name);
        boolean hasNameConflict = machines.api()
                .find(ApiPaths.application(machines.project(), name))
                .filter(application -> !owns(machine, application))
                .isPresent();
        List<VolumeView> used = hasNameConflict ? List.of() : machines.volumesOf(machine);
        List<VolumeView> volumes = used.stream()
                .filter(volume -> !keepDisks
                        && ProjectVms.belongsTo(machine, volume)
                        && machines.volumes().isUsedOnlyBy(volume.name(), name))
                .toList();
        String names = volumes.stream().map(VolumeView::name).collect(Collectors.joining(", "));
        if (!confirmation.given(
                session,
                "Delete the virtual machine '" + name + "'"
                        + (names.isEmpty() ? "?" : " and the volumes " + names + "?"))) {
            return 1;
        }
        machines.recordDisks(machine, used);
        boolean isGone = remove(machines, machine, wait.wanted() ? wait.timeout() : Duration.ZERO);
        volumes.forEach(volume -> console.done(machines.volumes().delete(volume, false)));
        used.stream()
                .filter(volume -> !volumes.contains(volume))
                .forEach(volume -> console.done("kept  volume " + volume.name()));
        if (wait.wanted() && !isGone) {
            throw VmWatch.timedOut(name, wait.timeout(), List.of("The guest is still shutting down."));
        }
        console.done("deleted  virtual machine " + name);
        return print(name, machine.document());
    }

    /** Deletes the machine but not its volumes. Returns whether its application and pod were gone in time. */
    static boolean remove(ProjectVms machines, VmView machine, Duration timeout) {
        machines.api().delete(machines.path(machine.name()));
        String pod = machine.status().pod();
        String pods = "/api/v1/namespaces/" + ApiPaths.encode(machines.project()) + "/pods";
        return awaitGone(
                        new ObjectStates(machines.api(), ApiPaths.applications(machines.project()), machine.name()),
                        application -> owns(machine, application),
                        timeout)
                && (pod == null || awaitGone(new ObjectStates(machines.api(), pods, pod), _ -> true, timeout));
    }

    private static boolean awaitGone(ObjectStates states, Predicate<JsonNode> matches, Duration timeout) {
        return states.await(
                        timeout,
                        found -> Optional.of(true)
                                .filter(_ -> found.filter(matches).isEmpty()))
                .isPresent();
    }

    private static boolean owns(VmView machine, JsonNode application) {
        return application.at("/metadata/ownerReferences/0/uid").asText().equals(machine.uid());
    }
}
