// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.operations;

import static java.util.Map.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.api.database.DatabaseEngine;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.VmDisk;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.restore.BackupSelection;
import net.statemesh.cli.operation.restore.DatabaseCreation;
import net.statemesh.cli.operation.restore.DatabaseResize;
import net.statemesh.cli.operation.restore.DatabaseRestore;
import net.statemesh.cli.operation.restore.MachineCreation;
import net.statemesh.cli.operation.restore.MachineRestore;
import net.statemesh.cli.operation.restore.Snapshots;
import net.statemesh.cli.operation.restore.VolumeResize;
import net.statemesh.cli.operation.restore.VolumeRestore;
import net.statemesh.cli.operation.restore.Waiting;
import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.TypedSize;
import net.statemesh.console.deploy.RequestFields;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.machine.Json;

/** Restores, snapshots, and the creation and resizing of databases, volumes and machines. */
final class RestoreOperations {
    static final Map<String, Function<OperationRequest, Operation<?>>> BY_NAME = Map.ofEntries(
            entry("create-database", RestoreOperations::createDatabase),
            entry("resize-database", RestoreOperations::resizeDatabase),
            entry("restore-database", RestoreOperations::restoreDatabase),
            entry("resize-volume", RestoreOperations::resizeVolume),
            entry("take-snapshot", RestoreOperations::takeSnapshot),
            entry("delete-snapshot", RestoreOperations::deleteSnapshot),
            entry("restore-snapshot", RestoreOperations::restoreSnapshot),
            entry("restore-backup", RestoreOperations::restoreBackup),
            entry("create-machine", RestoreOperations::createMachine),
            entry("snapshot-machine", RestoreOperations::snapshotMachine),
            entry("restore-machine", RestoreOperations::restoreMachine));

    /** A dialog stays open until the zone has accepted or refused the request. The page shows the rest. */
    private static final Waiting WAITING = new Waiting(true, Duration.ofMinutes(2));

    private RestoreOperations() {}

    private static Operation<?> createDatabase(OperationRequest request) {
        RequestFields fields = request.fields("name", "engine", "size", "cpu", "memory");
        String engine = fields.required("engine");
        if (Stream.of(DatabaseEngine.values()).noneMatch(known -> known.word().equals(engine))) {
            throw ConsoleErrors.invalid("input.engine", "postgres or redis");
        }
        ObjectNode spec = Json.object().put("engine", engine);
        sizes(fields).accept(spec);
        return new DatabaseCreation(databases(request), fields.required("name")).plan(spec);
    }

    private static Operation<?> resizeDatabase(OperationRequest request) {
        RequestFields fields = request.fields("name", "size", "cpu", "memory");
        return new DatabaseResize(databases(request), fields.required("name")).plan(sizes(fields));
    }

    private static Operation<?> restoreDatabase(OperationRequest request) {
        RequestFields fields = request.fields("name", "source", "time", "size", "cpu", "memory");
        return new DatabaseRestore(
                        databases(request),
                        fields.required("name"),
                        given(fields, "time").orElse(null),
                        sizes(fields),
                        WAITING.timeout())
                .from(fields.required("source"));
    }

    private static Consumer<ObjectNode> sizes(RequestFields fields) {
        return spec -> {
            given(fields, "size")
                    .ifPresent(size ->
                            spec.put("size", TypedSize.of("Storage", size).toString()));
            given(fields, "cpu")
                    .ifPresent(
                            cpu -> spec.put("cpu", TypedSize.cores("CPU", cpu).toString()));
            given(fields, "memory")
                    .ifPresent(memory ->
                            spec.put("memory", TypedSize.of("Memory", memory).toString()));
        };
    }

    private static Operation<?> resizeVolume(OperationRequest request) {
        RequestFields fields = request.fields("volume", "size");
        return new VolumeResize(volumes(request), fields.required("volume"), WAITING)
                .toUsable(TypedSize.of("The size", fields.required("size")));
    }

    private static Operation<?> takeSnapshot(OperationRequest request) {
        RequestFields fields = request.fields("volume", "name");
        return new Snapshots(volumes(request)).take(fields.required("volume"), fields.required("name"), WAITING);
    }

    private static Operation<?> deleteSnapshot(OperationRequest request) {
        RequestFields fields = request.fields("volume", "snapshot");
        return new Snapshots(volumes(request)).delete(fields.required("volume"), fields.required("snapshot"));
    }

    private static Operation<?> restoreSnapshot(OperationRequest request) {
        RequestFields fields = request.fields("name", "volume", "snapshot");
        return new VolumeRestore(volumes(request), fields.required("name"), "", WAITING)
                .fromSnapshot(fields.required("volume"), fields.required("snapshot"));
    }

    private static Operation<?> restoreBackup(OperationRequest request) {
        RequestFields fields = request.fields(
                "name", "url", "at", "original", "region", "accessKey", "secretKey", "passphrase", "caBundle");
        String url = fields.required("url").strip().replaceFirst("/+$", "");
        BackupSelection backup = new BackupSelection(
                url,
                given(fields, "at").orElse(""),
                given(fields, "original").orElse(""),
                stored -> access(fields, stored));
        return new VolumeRestore(volumes(request), fields.required("name"), "", WAITING)
                .fromBackup(backup, VolumeRestore.Backups.INHERIT);
    }

    /** An empty field keeps its stored value. */
    private static BackupAccess access(RequestFields fields, Optional<BackupAccess> stored) {
        Supplier<StateMeshException> missing = () -> new StateMeshException(
                ConsoleErrors.INVALID,
                "The project has no credentials for this folder.",
                "enter the access key, the secret key and the passphrase");
        return new BackupAccess(
                given(fields, "region")
                        .or(() -> stored.map(BackupAccess::region))
                        .orElse(DatabaseSpec.OwnBucket.DEFAULT_REGION),
                given(fields, "accessKey")
                        .or(() -> stored.map(BackupAccess::accessKey))
                        .orElseThrow(missing),
                given(fields, "secretKey")
                        .or(() -> stored.map(BackupAccess::secretKey))
                        .orElseThrow(missing),
                Optional.ofNullable(fields.text("passphrase"))
                        .filter(text -> !text.isEmpty())
                        .or(() -> stored.map(BackupAccess::passphrase))
                        .orElseThrow(missing),
                stored.filter(_ -> given(fields, "accessKey").isEmpty())
                        .map(BackupAccess::sessionToken)
                        .orElse(""),
                given(fields, "caBundle")
                        .or(() -> stored.map(BackupAccess::caBundle))
                        .orElse(""),
                stored.filter(BackupAccess::virtualHosted).isPresent());
    }

    private static Operation<?> createMachine(OperationRequest request) {
        RequestFields fields = request.fields("name", "image", "cpus", "memory", "disk", "port", "sshKeys", "uefi");
        String image = fields.required("image").strip();
        ObjectNode spec = MachineCreation.defaults(image).put("firmware", fields.flag("uefi") ? "UEFI" : "BIOS");
        spec.putObject("image").put("source", image);
        Optional.ofNullable(fields.number("cpus")).ifPresent(cpus -> spec.put("cpus", cpus));
        Optional.ofNullable(fields.number("port"))
                .ifPresent(port -> spec.putArray("entrypoints").addObject().put("port", port));
        given(fields, "memory")
                .ifPresent(size -> spec.put(
                        "memory",
                        TypedSize.between(VmSpec.MIN_MEMORY, VmSpec.MAX_MEMORY, "Memory", size)
                                .toString()));
        given(fields, "disk")
                .ifPresent(size -> spec.withObject("/disks/0")
                        .put(
                                "size",
                                TypedSize.between(VmDisk.MIN_SIZE, VmDisk.MAX_SIZE, "Disk", size)
                                        .toString()));
        fields.texts("sshKeys").forEach(spec.putArray("sshKeys")::add);
        return MachineCreation.plan(machines(request), fields.required("name"), spec);
    }

    private static Operation<?> snapshotMachine(OperationRequest request) {
        RequestFields fields = request.fields("machine", "name");
        return Snapshots.takeOfMachine(machines(request), fields.required("machine"), fields.required("name"), WAITING);
    }

    private static Operation<?> restoreMachine(OperationRequest request) {
        RequestFields fields = request.fields("machine", "snapshot", "name");
        MachineRestore restore =
                new MachineRestore(machines(request), fields.required("machine"), fields.required("snapshot"), WAITING);
        return given(fields, "name").map(restore::as).orElseGet(restore::inPlace);
    }

    private static Optional<String> given(RequestFields fields, String name) {
        return Optional.ofNullable(fields.text(name)).map(String::strip).filter(text -> !text.isEmpty());
    }

    private static ProjectDatabases databases(OperationRequest request) {
        return new ProjectDatabases(request.api(), request.project());
    }

    private static ProjectVolumes volumes(OperationRequest request) {
        return new ProjectVolumes(request.api(), request.project());
    }

    private static ProjectVms machines(OperationRequest request) {
        return new ProjectVms(request.api(), request.project());
    }
}
