// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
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
import net.statemesh.api.StatusConditions;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;
import net.statemesh.api.project.Project;
import net.statemesh.api.run.Run;
import net.statemesh.zone.install.Change.Action;
import org.jspecify.annotations.Nullable;

/** Takes away what {@link ZoneInstaller} brought, and nothing else. Its client is an administrator. */
public final class ZoneUninstaller {

    private final KubernetesClient administrator;
    private final Duration patience;
    private final NamedObjects objects;
    private final Inventory inventory;

    /** @param patience for how long one object may take to go */
    public ZoneUninstaller(KubernetesClient administrator, Duration patience) {
        this.administrator = administrator;
        this.patience = patience;
        this.objects = new NamedObjects(administrator);
        this.inventory = new Inventory(administrator);
    }

    /** What customers have in the zone, as {@code application project/name}, {@code run project/name}, {@code project name} or {@code volume project/name}; the default project is the zone's. */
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

    /** What {@link #uninstall} would remove, but for what customers have; empty where no zone is. Changes nothing. */
    public List<Change> plan() {
        return inventory.read().reversed().stream()
                .filter(name -> objects.find(name) != null)
                .map(name -> Change.of(Action.REMOVE, name))
                .toList();
    }

    /**
     * Removes the zone: projects with all that is in them, then rights and settings, then the definitions, and last the namespace with
     * the inventory, so that the same call goes on where one has ended early. A second time it does nothing.
     *
     * @param removed told of each object that is gone
     * @return what still is not gone after the time given: a project ends only while a master runs
     */
    public List<String> uninstall(Consumer<String> removed) {
        List<ObjectName> installed = List.copyOf(inventory.read().reversed());
        List<ObjectName> projects = isInstalled(Project.class)
                ? projects().stream().map(ObjectName::of).toList()
                : List.of();
        List<String> left = removeVolumes(removed);
        if (left.isEmpty()) {
            left = remove(projects, removed);
        }
        for (int i = 0; i < installed.size() && left.isEmpty(); i++) {
            if (i == installed.size() - 1) {
                // no master may write any more, and the list of what is left to do is still there
                takeBackWhatMastersSaidOfNodes();
            }
            left = remove(List.of(installed.get(i)), removed);
        }
        return left;
    }

    /** Applications first: they would claim their volumes again. */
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

    /** Condition by condition: kubelets write to the same status all the time. */
    private void takeBackWhatMastersSaidOfNodes() {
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

    /** All at once, since they end at the same time. */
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

    /** A process is gone when its pods are: until then it needs its rights, to leave in an orderly way. */
    private void delete(ObjectName name) {
        boolean runs = name.apiVersion().startsWith("apps/");
        objects.resource(name)
                .ifPresent(resource -> resource.withPropagationPolicy(
                                runs ? DeletionPropagation.FOREGROUND : DeletionPropagation.BACKGROUND)
                        .delete());
    }

    /** A master that still runs makes its Lease anew at once. That is another one, which goes with the namespace. */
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

    /** A kind of that name may be somebody else's. */
    private boolean isInstalled(Class<? extends HasMetadata> kind) {
        String definition = HasMetadata.getFullResourceName(kind);
        return inventory.read().stream()
                .anyMatch(name -> name.kind().equals("CustomResourceDefinition")
                        && name.name().equals(definition)
                        && objects.find(name) != null);
    }
}
