// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Finalizers;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.project.Project;
import net.statemesh.api.run.Run;
import net.statemesh.daemon.Retry;
import net.statemesh.zone.admission.InUsePolicies;
import net.statemesh.zone.exact.ExactFinalizers;
import net.statemesh.zone.install.Change.Action;
import org.jspecify.annotations.Nullable;

/** Removes a zone, with its projects and the objects in its inventory. It needs an administrator's client. */
public final class ZoneUninstaller {
    /** A running master can write a file system's status while its finalizer is being removed. */
    private static final int MAX_FINALIZER_ATTEMPTS = 5;

    /** The API server enforces a deleted policy for a moment longer. */
    private static final Retry UNTIL_POLICIES_ARE_LIFTED = new Retry(
            30,
            _ -> Duration.ofSeconds(1),
            failure -> String.valueOf(failure.getMessage()).contains(InUsePolicies.PREFIX));

    private final KubernetesClient administrator;
    private final Duration patience;
    private final NamedObjects objects;
    private final Inventory inventory;

    /**
     * Creates an uninstaller.
     *
     * @param patience how long to wait for each deletion
     */
    public ZoneUninstaller(KubernetesClient administrator, Duration patience) {
        this.administrator = administrator;
        this.patience = patience;
        this.objects = new NamedObjects(administrator);
        this.inventory = new Inventory(administrator);
    }

    /**
     * Returns the customers' applications, unfinished runs, projects and volumes, for example {@code run project/name}.
     * The default project itself is omitted.
     */
    public List<String> inUse() {
        if (!isInstalled(Application.class)) {
            return List.of();
        }
        List<HasMetadata> used = new ArrayList<>(administrator
                .resources(Application.class)
                .inAnyNamespace()
                .list()
                .getItems());
        if (isInstalled(Run.class)) {
            administrator.resources(Run.class).inAnyNamespace().list().getItems().stream()
                    .filter(run -> !run.state().phase().isOver())
                    .forEach(used::add);
        }
        projects().stream()
                .filter(project -> !project.getMetadata().getName().equals(SystemNames.DEFAULT_PROJECT))
                .forEach(used::add);
        return Stream.concat(
                        used.stream().map(ObjectName::of).map(ObjectName::spoken),
                        new OwnVolumes(administrator).spoken().stream())
                .toList();
    }

    /** Returns what {@link #uninstall} would remove, apart from the customers' objects. */
    public List<Change> plan() {
        return inventory.read().reversed().stream()
                .filter(name -> objects.find(name) != null)
                .map(name -> Change.of(Action.REMOVE, name))
                .toList();
    }

    /**
     * Removes the protection of stores, then file systems, volumes and projects, and then the installed objects in
     * reverse order. The namespace with the inventory goes last, so that an interrupted call can be repeated.
     *
     * @param removed receives each deleted object, except file systems
     * @return the objects of the first step that timed out, or empty; deleting a project needs a running master
     */
    public List<String> uninstall(Consumer<String> removed) {
        List<ObjectName> installed = List.copyOf(inventory.read().reversed());
        List<ObjectName> projects = isInstalled(Project.class)
                ? projects().stream().map(ObjectName::of).toList()
                : List.of();
        remove(
                installed.stream()
                        .filter(name -> name.name().startsWith(InUsePolicies.PREFIX))
                        .toList(),
                removed);
        List<String> left = UNTIL_POLICIES_ARE_LIFTED.call(() -> {
            removeFileSystems();
            return removeVolumes(removed);
        });
        if (left.isEmpty()) {
            left = remove(projects, removed);
        }
        for (int i = 0; i < installed.size() && left.isEmpty(); i++) {
            if (i == installed.size() - 1) {
                // Masters can no longer write, and the inventory still exists.
                removeNodeConditions();
            }
            left = remove(List.of(installed.get(i)), removed);
        }
        return left;
    }

    /**
     * A file system would start its service again, and its finalizer would block the deletion of the CRD once the
     * masters have lost their permissions.
     */
    private void removeFileSystems() {
        if (!isInstalled(FileSystem.class)) {
            return;
        }
        administrator.resources(FileSystem.class).inAnyNamespace().resources().forEach(fileSystem -> {
            fileSystem.delete();
            removeFinalizer(fileSystem);
        });
    }

    private void removeFinalizer(Resource<FileSystem> fileSystem) {
        new Retry(MAX_FINALIZER_ATTEMPTS, ZoneUninstaller::hasChanged).run(() -> {
            FileSystem present = fileSystem.get();
            if (present != null) {
                ExactFinalizers.remove(administrator, present, Finalizers.FILE_SYSTEM);
            }
        });
    }

    private static boolean hasChanged(Exception failure) {
        return failure instanceof KubernetesClientException e
                && (e.getCode() == HttpURLConnection.HTTP_CONFLICT || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND);
    }

    /** Deletes applications first, because they would claim their volumes again. */
    private List<String> removeVolumes(Consumer<String> removed) {
        OwnVolumes volumes = new OwnVolumes(administrator);
        List<String> names = isInstalled(Application.class) ? volumes.spoken() : List.of();
        if (names.isEmpty()) {
            return List.of();
        }
        List<String> running = remove(
                administrator.resources(Application.class).inAnyNamespace().list().getItems().stream()
                        .map(ObjectName::of)
                        .toList(),
                removed);
        if (!running.isEmpty()) {
            return running;
        }
        List<String> left = volumes.purge(patience);
        names.stream().filter(name -> !left.contains(name)).forEach(removed);
        return left;
    }

    /** Patches single conditions, because kubelets keep writing the same status. */
    private void removeNodeConditions() {
        String removal = ConditionTypes.SET_ON_NODES_BY_THE_ZONE.stream()
                .map("{\"type\": \"%s\", \"$patch\": \"delete\"}"::formatted)
                .collect(Collectors.joining(", ", "{\"status\": {\"conditions\": [", "]}}"));
        administrator.nodes().list().getItems().stream()
                .filter(node -> ConditionTypes.SET_ON_NODES_BY_THE_ZONE.stream()
                        .anyMatch(type -> StatusConditions.of(node, type).isPresent()))
                .forEach(node -> administrator
                        .nodes()
                        .withName(node.getMetadata().getName())
                        .subresource("status")
                        .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), removal));
    }

    private List<Project> projects() {
        return administrator.resources(Project.class).list().getItems();
    }

    /** Requests all deletions before waiting, so that they proceed in parallel. */
    private List<String> remove(List<ObjectName> names, Consumer<String> removed) {
        Map<ObjectName, String> uids = new LinkedHashMap<>();
        for (ObjectName name : names) {
            HasMetadata present = objects.find(name);
            if (present != null) {
                uids.put(name, present.getMetadata().getUid());
            }
        }
        uids.keySet().forEach(this::delete);
        List<String> left = new ArrayList<>();
        uids.forEach((name, uid) -> (isGone(name, uid) ? removed : (Consumer<String>) left::add).accept(name.spoken()));
        return left;
    }

    /** Deletes workloads in the foreground, because their pods need their permissions to shut down. */
    private void delete(ObjectName name) {
        boolean runs = name.apiVersion().startsWith("apps/");
        objects.resource(name)
                .ifPresent(resource -> resource.withPropagationPolicy(
                                runs ? DeletionPropagation.FOREGROUND : DeletionPropagation.BACKGROUND)
                        .delete());
    }

    /** A running master recreates its Lease immediately. The new one is deleted with the namespace. */
    private static boolean isOther(@Nullable HasMetadata found, String uid) {
        return found == null || !uid.equals(found.getMetadata().getUid());
    }

    private boolean isGone(ObjectName name, String uid) {
        if (isOther(objects.find(name), uid)) {
            return true;
        }
        try {
            objects.resource(name)
                    .ifPresent(resource -> resource.waitUntilCondition(
                            found -> isOther(found, uid), patience.toMillis(), TimeUnit.MILLISECONDS));
            return true;
        } catch (KubernetesClientTimeoutException e) {
            return false;
        }
    }

    /** Checks the inventory, because a CRD with this name may belong to other software. */
    private boolean isInstalled(Class<? extends HasMetadata> kind) {
        String definition = HasMetadata.getFullResourceName(kind);
        return inventory.read().stream()
                .anyMatch(name -> name.kind().equals("CustomResourceDefinition")
                        && name.name().equals(definition)
                        && objects.find(name) != null);
    }
}
