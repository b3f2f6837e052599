// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.deletion;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.dependents.Dependents;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.ProjectDependents;
import net.statemesh.cli.application.VolumeClaims;
import net.statemesh.cli.billing.StorePart;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.compose.Stack;
import net.statemesh.cli.deploy.DeployOptions;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.FileSystemView;
import net.statemesh.cli.store.ProjectFileSystems;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeView;

/** The stores that deleted applications leave behind, and those that are deleted with them. */
final class ApplicationStores {
    private final ApiClient api;
    private final String project;
    private final List<Dependent> leaving;
    private final Dependents dependents;
    private final Duration timeout;
    private final List<VolumeView> deletedVolumes = new ArrayList<>();
    private final List<FileSystemView> deletedFileSystems = new ArrayList<>();
    private final List<Kept> kept = new ArrayList<>();

    /**
     * @param verb of the CLI for this kind
     * @param others the users that remain
     */
    private record Kept(String noun, String verb, String name, List<Dependent> others, List<StorePart> parts) {}

    ApplicationStores(Applications applications, List<ApplicationView> targets, ApplicationDeletion.Options options) {
        api = applications.api();
        project = applications.project();
        timeout = options.timeout().isPositive() ? options.timeout() : DeployOptions.DEFAULT.timeout();
        leaving = targets.stream()
                .map(application -> new Dependent(Dependent.Kind.APPLICATION, application.name()))
                .toList();
        boolean deletes = options.withStorage();
        dependents = (deletes ? ProjectDependents.read(api, project) : ProjectDependents.visible(api, project))
                .withoutReplicas();
        sortVolumes(targets, deletes);
        sortFileSystems(targets, deletes);
        keepAttached(Dependent.Kind.DATABASE, dependents::ofDatabase);
        keepAttached(Dependent.Kind.BUCKET, dependents::ofBucket);
    }

    private void sortVolumes(List<ApplicationView> targets, boolean deletes) {
        List<String> names = targets.stream()
                .flatMap(application -> VolumeClaims.namedBy(application.object()).stream())
                .toList();
        List<VolumeView> all = deletes
                ? volumes().all()
                : ClientErrors.unlessForbidden(() -> volumes().all(), List.<VolumeView>of());
        for (VolumeView volume : all) {
            if (names.contains(volume.name()) && !volume.isDeleted() && !volume.isGoing()) {
                List<Dependent> others = others(dependents.ofVolume(volume.name()));
                if (deletes && others.isEmpty()) {
                    deletedVolumes.add(volume);
                } else {
                    kept.add(new Kept("volume", "volumes", volume.name(), others, Charges.partsOf(volume)));
                }
            }
        }
    }

    private void sortFileSystems(List<ApplicationView> targets, boolean deletes) {
        for (JsonNode object : api.listIfAllowed(ApiPaths.fileSystems(project))) {
            FileSystemView fileSystem = new FileSystemView(object);
            String name = fileSystem.name();
            List<Dependent> users = dependents.ofFileSystem(name);
            List<Dependent> others = others(users);
            if (others.size() == users.size()) {
                continue;
            }
            if (deletes && others.isEmpty() && targets.stream().anyMatch(target -> isOfStack(fileSystem, target))) {
                deletedFileSystems.add(fileSystem);
            } else {
                kept.add(new Kept(
                        "file system", "files", name, others, StorePart.ofFileSystem(name, fileSystem.spec())));
            }
        }
    }

    /** Any other file system was created by itself, so it is deleted by itself. */
    private static boolean isOfStack(FileSystemView fileSystem, ApplicationView application) {
        String stack = ApplicationDeletion.stackOf(application);
        return !stack.isEmpty()
                && fileSystem.spec().bucket() == null
                && Stack.namesFileSystem(stack, fileSystem.name());
    }

    private void keepAttached(Dependent.Kind kind, Function<String, List<Dependent>> usersOf) {
        for (JsonNode store : api.listIfAllowed(kind.path(project))) {
            String name = Sentences.nameOf(store);
            List<Dependent> users = usersOf.apply(name);
            List<Dependent> others = others(users);
            if (others.size() < users.size()) {
                List<StorePart> parts = kind == Dependent.Kind.DATABASE
                        ? StorePart.ofDatabase(name, new DatabaseView(store).spec())
                        : List.of(StorePart.OBJECT_SERVER);
                kept.add(new Kept(kind.word(), kind.word() + "s", name, others, parts));
            }
        }
    }

    void describe(OperationPlan.Builder plan) {
        deletedVolumes.forEach(volume -> new VolumeDeletion(volumes()).describe(volume, false, plan));
        deletedFileSystems.forEach(fileSystem -> FileSystemDeletion.describe(fileSystem, false, plan));
        if (kept.isEmpty()) {
            return;
        }
        Charges charges = new Charges(api, project);
        for (Kept store : kept) {
            String subject = "The " + store.noun() + " '" + store.name() + "'";
            if (store.others().isEmpty()) {
                plan.stays(subject + " stays with its data, although nothing uses it any more.");
                charges.continueFor(subject, store.parts(), plan);
            } else {
                plan.stays(subject + " stays, and is still used by " + Dependent.summary(store.others()) + ".");
            }
        }
    }

    /** Call it after the applications have been deleted. */
    void clear(DeployListener listener) {
        deletedVolumes.forEach(volume -> new VolumeDeletion(volumes()).deleteReleased(volume, listener));
        FileSystemDeletion fileSystems = new FileSystemDeletion(new ProjectFileSystems(api, project));
        deletedFileSystems.forEach(fileSystem -> fileSystems.deleteReleased(fileSystem, timeout, listener));
        kept.forEach(store -> listener.progress("  kept  " + store.noun() + " " + store.name() + " with its data"
                + (store.others().isEmpty()
                        ? "; to delete it: statemesh " + store.verb() + " delete " + store.name()
                        : "")));
    }

    private List<Dependent> others(List<Dependent> users) {
        return users.stream().filter(user -> !leaving.contains(user)).toList();
    }

    private ProjectVolumes volumes() {
        return new ProjectVolumes(api, project);
    }
}
