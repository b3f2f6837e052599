// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Reason;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.VmImage;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.operation.deletion.MachineDeletion;
import net.statemesh.cli.operation.restore.MachineCreation;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.KeptDisks;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmCost;
import net.statemesh.cli.store.VmView;
import net.statemesh.cli.store.VolumeView;
import net.statemesh.images.ImageBuilder;
import net.statemesh.machine.Json;
import net.statemesh.machines.VmErrors;
import net.statemesh.machines.input.DiskImage;
import net.statemesh.machines.input.UserData;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vms create}. */
final class CreateVm extends VmChange {
    private static final String USER_DATA_KEY = "user-data";

    /** Failures that another attempt with the same input would repeat. */
    private static final Set<String> BAD_INPUT = Set.of(Reason.BOOT_DATA_REJECTED, Reason.IMAGE_PULL_FAILED);

    @Option(
            names = "--image",
            paramLabel = "IMAGE",
            description =
                    "The built-in guest tiny, a qcow2 or raw file, its URL, or a container disk. Without it, the machine boots the disks that were kept under its name.")
    private @Nullable String image;

    @Option(
            names = "--checksum",
            paramLabel = "SUM",
            description = "Checksum of the image file, as sha256:HEX or sha512:HEX.")
    private @Nullable String checksum;

    @Option(
            names = "--pull-secret",
            paramLabel = "SECRET",
            description = "Secret with the credentials for the container disk's registry.")
    private @Nullable String pullSecret;

    @Option(
            names = "--uefi",
            negatable = true,
            description = "Boot with UEFI or with BIOS (default: the firmware of a kept disk, or else BIOS).")
    private @Nullable Boolean uefi;

    @Option(names = "--user-data", paramLabel = "FILE", description = "cloud-init user data. It is stored in a Secret.")
    private @Nullable Path userDataFile;

    @Option(
            names = "--emulation",
            negatable = true,
            description = "Allow or forbid software emulation when no node has KVM (default: the zone's setting).")
    private @Nullable Boolean emulation;

    @Mixin
    private final SizeFlags sizes = new SizeFlags();

    @Mixin
    private final AccessFlags access = new AccessFlags();

    private List<String> existingVolumes = List.of();

    CreateVm(Session session) {
        super(session);
    }

    @Override
    int run(ProjectVms machines, Console console) throws IOException, InterruptedException {
        Optional<Path> file = localImage();
        String repository = machines.project() + "/" + name;
        ObjectNode document = spec(file.isPresent() ? repository : image);
        machines.checkNew(name, Json.standard().convertValue(document, VmSpec.class));
        KeptDisks kept = machines.keptDisks(name, sizes.volumes(), console);
        useKeptDisks(kept, document, console);
        existingVolumes = kept.volumes().stream().map(VolumeView::name).toList();
        VmSpec spec = Json.standard().convertValue(document, VmSpec.class);
        machines.validate(name, spec);
        new VmCost(machines, console)
                .admitNew(
                        spec,
                        spec.disks().stream()
                                .filter(disk -> existingVolumes.contains(disk.claim(name)))
                                .toList());
        Optional<byte[]> userData = Optional.ofNullable(userDataFile)
                .map(path -> AccessFlags.read("--user-data", path, UserData.MAX_BYTES));
        userData.ifPresent(data -> UserData.check(data, spec.image()));
        if (file.isPresent()) {
            console.progress("  verifying " + image);
            DiskImage.check(file.get(), checksum, spec.disks().getFirst().sizeBytes());
        }

        ZoneSetup zone = new ZoneSetup(session, machines.api());
        if (zone.settings().runnerImage().isEmpty()) {
            zone.enable(null, true);
        }
        file.ifPresent(path -> document.withObjectProperty("image")
                .put("source", zone.push(new ImageBuilder().file("/disk/image", path, 0444), repository + ":latest")));
        if (spec.sshKeys().isEmpty() && image != null) {
            console.progress("  warning: no SSH key was given or found in ~/.ssh. To add one, use --ssh-key FILE.");
        }
        VmView machine = machines.create(name, document);
        userData.ifPresent(data -> storeUserData(machines, machine, data));
        machines.recordDisks(machine, kept.volumes());
        return finish(machines, machine);
    }

    /** A misspelled path must not be taken for the name of a container image. */
    private Optional<Path> localImage() {
        if (image == null || image.equals(VmImage.TINY) || image.contains("://")) {
            return Optional.empty();
        }
        Path path = Path.of(image);
        if (Files.isRegularFile(path) && Files.isReadable(path)) {
            return Optional.of(path);
        }
        if (MachineCreation.isFileName(image)) {
            throw AccessFlags.unreadable("--image", image);
        }
        return Optional.empty();
    }

    private ObjectNode spec(@Nullable String source) {
        ObjectNode spec = MachineCreation.defaults(source);
        if (source != null) {
            spec.set("image", Json.tree(new VmImage(source, checksum, pullSecret)));
        }
        if (emulation != null) {
            spec.put("allowEmulation", emulation);
        }
        if (userDataFile != null) {
            String suffix = HexFormat.of().toHexDigits(new SecureRandom().nextInt());
            spec.putObject("userData")
                    .put("name", name + "-user-data-" + suffix)
                    .put("key", USER_DATA_KEY);
        }
        sizes.applyTo(spec);
        access.applyTo(spec, session.environment().home());
        return spec;
    }

    private void useKeptDisks(KeptDisks kept, ObjectNode spec, Console console) {
        if (image == null) {
            kept.boot(spec);
            sizes.applyTo(spec);
        } else {
            kept.requireNoRoot();
        }
        kept.attach(spec, 0);
        if (uefi != null) {
            spec.put("firmware", uefi ? "UEFI" : "BIOS");
        } else if (image == null && !spec.has("firmware")) {
            console.progress(
                    "  warning: the firmware of this disk is unknown, so it boots with BIOS. For UEFI, use --uefi.");
        }
    }

    /** The machine owns the Secret, so they are deleted together. */
    private void storeUserData(ProjectVms machines, VmView machine, byte[] data) {
        ObjectNode secret = Json.object().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata")
                .put("name", machine.document().at("/spec/userData/name").asText())
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", ApiGroup.API_VERSION)
                .put("kind", "VirtualMachine")
                .put("name", name)
                .put("uid", machine.uid());
        secret.putObject("data").put(USER_DATA_KEY, data);
        try {
            machines.api().create(ApiPaths.secrets(machines.project()), secret);
        } catch (StateMeshException e) {
            discard(machines, machine);
            throw e;
        }
    }

    @Override
    StateMeshException failure(ProjectVms machines, VmView machine) {
        if (machine.status().imported()
                || !BAD_INPUT.contains(String.valueOf(machine.status().reason()))) {
            return super.failure(machines, machine);
        }
        discard(machines, machine);
        return new StateMeshException(
                VmErrors.IMAGE,
                String.valueOf(machine.status().message()),
                List.of("The virtual machine was not created."),
                List.of());
    }

    private void discard(ProjectVms machines, VmView machine) {
        new MachineDeletion(machines).remove(machine, wait.timeout());
        machines.volumesOf(machine).stream()
                // The master may be deleting it already.
                .filter(volume -> !volume.claim().path("metadata").has("deletionTimestamp"))
                .filter(volume -> machine.claims().contains(volume.name()) && !existingVolumes.contains(volume.name()))
                .forEach(volume -> machines.volumes().delete(volume, true));
    }
}
