// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.validation.ApplicationValidation;
import net.statemesh.api.validation.HostOwners;
import net.statemesh.api.validation.Violation;
import net.statemesh.api.validation.VmValidation;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VmDisk;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.api.vm.VmStatus;
import net.statemesh.cli.Environment;
import net.statemesh.cli.application.Projects;
import net.statemesh.cli.application.ZoneLookup;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Conflicts;
import net.statemesh.cli.client.RemoteCommand;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.text.Nearest;
import net.statemesh.daemon.Retry;
import net.statemesh.machine.Json;
import net.statemesh.machines.VmErrors;

/**
 * The virtual machines of a project, through the API. Writes do not validate; callers use {@link #checkNew} or
 * {@link #validate}.
 */
public record ProjectVms(ApiClient api, String project) {
    private static final int MAX_ATTEMPTS = 10;

    public String path() {
        return "/apis/" + ApiGroup.API_VERSION + "/namespaces/" + ApiPaths.encode(project) + "/virtualmachines";
    }

    public String path(String name) {
        return path() + "/" + ApiPaths.encode(name);
    }

    public ProjectVolumes volumes() {
        return new ProjectVolumes(api, project);
    }

    public List<VmView> all() {
        List<VmView> all = api.list(path()).stream().map(VmView::new).toList();
        if (all.isEmpty()) {
            Projects.require(api, project);
        }
        return all;
    }

    public VmView find(String name) {
        return Optional.of(name)
                .filter(Hostnames::isDnsLabel)
                .flatMap(_ -> api.find(path(name)))
                .map(VmView::new)
                .orElseThrow(() -> new StateMeshException(
                        VmErrors.NOT_FOUND,
                        "Project '" + project + "' has no virtual machine '" + name + "'.",
                        Nearest.didYouMean(
                                name, all().stream().map(VmView::name).toList()),
                        List.of("statemesh vms list")));
    }

    /** Returns the machine's current volumes, and those that a restore has replaced. */
    public List<VolumeView> volumesOf(VmView machine) {
        return claimed().stream()
                .filter(volume -> machine.spec().disks().stream().anyMatch(disk -> isVolumeOf(machine, disk, volume)))
                .toList();
    }

    public static boolean isVolumeOf(VmView machine, VmDisk disk, VolumeView volume) {
        return machine.claims().contains(volume.name())
                ? volume.name().equals(disk.claim(machine.name()))
                : DiskRecord.wasDisk(machine.name(), disk.name(), volume);
    }

    /**
     * Whether {@code vms delete} may delete the volume. A root volume that has booted holds nothing but the machine.
     */
    public static boolean belongsTo(VmView machine, VolumeView volume) {
        return DiskRecord.wasCreatedFor(machine.name(), volume)
                || (machine.status().imported()
                        && volume.name().equals(machine.claims().getFirst()));
    }

    public KeptDisks keptDisks(String machine, Map<String, String> chosen, DeployListener listener) {
        return new KeptDisks(machine, claimed(), chosen, line -> listener.progress("  " + line));
    }

    /** Stores on these volumes how the machine uses them, for a later machine with the same name. */
    public void recordDisks(VmView machine, List<VolumeView> volumes) {
        VmSpec spec = machine.spec();
        for (int position = 0; position < spec.disks().size(); position++) {
            VmDisk disk = spec.disks().get(position);
            for (VolumeView volume : volumes) {
                if (!volume.isGoing() && isVolumeOf(machine, disk, volume)) {
                    DiskRecord used = new DiskRecord(
                            machine.name(),
                            machine.uid(),
                            disk.name(),
                            position,
                            disk.sizeBytes(),
                            spec.firmware(),
                            !volume.name().equals(disk.claim(machine.name())),
                            !belongsTo(machine, volume));
                    api.mergePatch(pathOf(volume), used.asPatch());
                }
            }
        }
    }

    private String pathOf(VolumeView volume) {
        return volume.isOwn()
                ? ApiPaths.volumes(project) + "/"
                        + volume.volume().at("/metadata/name").asText()
                : ApiPaths.claims(project) + "/" + volume.name();
    }

    private List<VolumeView> claimed() {
        return volumes().all().stream().filter(volume -> !volume.isDeleted()).toList();
    }

    /** Rejects an invalid spec or a name that is taken. */
    public void checkNew(String name, VmSpec spec) {
        validate(name, spec);
        Projects.require(api, project);
        if (api.find(path(name))
                .or(() -> api.find(ApiPaths.application(project, name)))
                .isPresent()) {
            throw VmErrors.of(
                    VmErrors.CONFLICT,
                    "Project '" + project + "' already has a virtual machine or an application named '" + name + "'.",
                    "choose another name");
        }
    }

    public VmView create(String name, JsonNode spec) {
        ObjectNode machine =
                Json.object().put("apiVersion", ApiGroup.API_VERSION).put("kind", "VirtualMachine");
        machine.putObject("metadata").put("name", name);
        return new VmView(api.create(path(), machine.set("spec", spec)));
    }

    /** Applies a change to a copy of the latest spec, again after each conflict. */
    public VmView change(String name, BiConsumer<VmView, ObjectNode> change) {
        return new Retry(MAX_ATTEMPTS, Conflicts::isConflict).call(() -> {
            VmView current = find(name);
            ObjectNode spec = current.copyOfSpec();
            change.accept(current, spec);
            ObjectNode patch = Json.object().set("spec", spec);
            patch.putObject("metadata")
                    .set("resourceVersion", current.document().at("/metadata/resourceVersion"));
            return new VmView(api.mergePatch(path(name), patch));
        });
    }

    public void validate(String name, VmSpec spec) {
        List<Violation> violations = VmValidation.check(name, spec);
        if (violations.isEmpty()) {
            ApplicationSpec routes = ApplicationSpec.of(
                            ContainerSpec.of(RunnerPod.CONTAINER, "runner").withPorts(spec.forwardedPorts()))
                    .entrypoints(spec.entrypoints())
                    .build();
            violations = ApplicationValidation.check(name, routes, ZoneLookup.settings(api), HostOwners.UNKNOWN);
        }
        InvalidFields.requireNone(VmErrors.INVALID, violations);
    }

    /** Runs a command in the machine's pod, outside the guest. */
    public RemoteCommand exec(VmView machine, boolean hasInput, Environment environment, String... command) {
        return RemoteCommand.start(
                api,
                new RemoteCommand.Call(project, podOf(machine), RunnerPod.CONTAINER, List.of(command), hasInput, false),
                environment.out(),
                environment.err());
    }

    public static String podOf(VmView machine) {
        VmStatus status = machine.status();
        if (status.pod() == null
                || (status.phase() != VmStatus.Phase.RUNNING && status.phase() != VmStatus.Phase.STOPPING)) {
            throw new StateMeshException(
                    VmErrors.CONFLICT,
                    "The virtual machine '" + machine.name() + "' is not running.",
                    List.of(machine.state()),
                    List.of("statemesh vms start " + machine.name()));
        }
        return status.pod();
    }
}
