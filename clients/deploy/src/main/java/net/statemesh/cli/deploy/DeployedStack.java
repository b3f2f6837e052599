// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.Hostnames;
import net.statemesh.api.application.Mounts;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.GivenSecrets;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.application.VolumeClaims;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.compose.ChangedSharing;
import net.statemesh.cli.compose.Finding;
import net.statemesh.cli.compose.Stack;
import net.statemesh.cli.compose.Workload;
import net.statemesh.cli.manifest.Manifest;
import net.statemesh.cli.operation.DeployListener;

/**
 * The objects from earlier deploys of a compose project. It finds conflicts with a new deploy and removes obsolete
 * objects. The constructor lists them once, so create it before the deploy writes.
 */
final class DeployedStack {
    private final Applications applications;

    private final String name;
    private final List<Present> own = new ArrayList<>();

    private record Present(String kind, JsonNode object) {
        String name() {
            return object.at("/metadata/name").asText();
        }

        String workload() {
            return object.at("/metadata/labels").path(Stack.WORKLOAD_LABEL).asText();
        }

        boolean is(JsonNode wanted) {
            return wanted.path("kind").asText().equals(kind)
                    && wanted.at("/metadata/name").asText().equals(name());
        }

        boolean isOrphanOf(Stack stack) {
            return !stack.declared().contains(workload());
        }

        boolean runs() {
            return kind.equals("Application");
        }
    }

    DeployedStack(Applications applications, String name) {
        this.applications = applications;
        this.name = name;
        for (String kind : List.of("Application", "Service")) {
            applications
                    .api()
                    .list(collection(kind) + "?labelSelector=" + ApiPaths.encode(Stack.LABEL + "=" + name))
                    .forEach(object -> own.add(new Present(kind, object)));
        }
    }

    /** Whether a Service must be recreated, because it cannot change between headless and having a cluster IP. */
    static boolean mustBeRecreated(JsonNode service, Manifest wanted) {
        return isHeadless(service) != isHeadless(wanted.object());
    }

    /**
     * Deletes the Services that a compose file created for an application. The application cannot own them, or the
     * master would give them a cluster IP.
     */
    static void deleteNames(Applications applications, JsonNode application) {
        JsonNode labels = application.at("/metadata/labels");
        if (labels.has(Stack.LABEL)) {
            DeployedStack stack =
                    new DeployedStack(applications, labels.path(Stack.LABEL).asText());
            stack.own.stream()
                    .filter(present -> !present.runs()
                            && present.workload()
                                    .equals(labels.path(Stack.WORKLOAD_LABEL).asText()))
                    .forEach(stack::remove);
        }
    }

    /** Returns the deployed image, for planning without a build. */
    String image(Workload workload) {
        return own.stream()
                .filter(present -> present.runs() && present.workload().equals(workload.name()))
                .map(present -> ApplicationView.of(present.object()).image())
                .findFirst()
                .orElse(Workload.UNBUILT);
    }

    /** Finds names that other objects have taken, and changes that would separate a service from its data. */
    List<Finding> obstacles(Stack stack) {
        List<Finding> obstacles = new ArrayList<>();
        for (Workload workload : stack.workloads()) {
            if (Hostnames.isDnsLabel(workload.name())) {
                stack.objects(workload).reversed().stream()
                        .flatMap(wanted -> taken(workload, wanted).stream())
                        .findFirst()
                        .ifPresent(obstacles::add);
            }
            workload.spec()
                    .volumes()
                    .forEach(volume -> moved(stack, workload, volume).ifPresent(obstacles::add));
            own.stream()
                    .filter(present -> present.runs() && present.name().equals(workload.name()))
                    .flatMap(present -> ChangedSharing.of(workload, Statuses.spec(present.object())).stream())
                    .forEach(obstacles::add);
        }
        return obstacles;
    }

    /**
     * Removes obsolete objects of the deployed services, and reports or removes services that are no longer in the
     * file.
     */
    void clear(Stack stack, boolean orphansToo, boolean dryRun, DeployListener listener) {
        for (Present present : obsolete(stack)) {
            String what = present.kind().toLowerCase(Locale.ROOT) + "/" + present.name();
            if (present.isOrphanOf(stack) && !orphansToo) {
                if (present.runs()) {
                    listener.progress("  ! " + what + " is no longer in the file, and stays → --remove-orphans");
                }
            } else if (dryRun) {
                listener.progress(what + "  would be removed");
            } else {
                remove(present);
                listener.done("removed  " + what);
                VolumeClaims.namedBy(present.object())
                        .forEach(volume -> listener.progress("  kept  volume " + volume
                                + " with its data; to delete it: statemesh volumes delete " + volume));
            }
        }
    }

    /** Returns the names of the applications that {@link #clear} deletes. */
    Set<String> removedApplications(Stack stack, boolean orphansToo) {
        return obsolete(stack).stream()
                .filter(present -> present.runs() && (orphansToo || !present.isOrphanOf(stack)))
                .map(Present::name)
                .collect(Collectors.toSet());
    }

    private List<Present> obsolete(Stack stack) {
        List<ObjectNode> wanted = stack.workloads().stream()
                .flatMap(workload -> stack.objects(workload).stream())
                .toList();
        Set<String> deployed = stack.workloads().stream().map(Workload::name).collect(Collectors.toSet());
        return own.stream()
                .filter(present -> wanted.stream().noneMatch(present::is))
                .filter(present -> present.isOrphanOf(stack) || deployed.contains(present.workload()))
                .toList();
    }

    private void remove(Present present) {
        applications.api().delete(collection(present.kind()) + "/" + ApiPaths.encode(present.name()));
        if (present.runs()) {
            new GivenSecrets(applications, present.name()).deleteAll();
        }
    }

    private String collection(String kind) {
        return kind.equals("Service")
                ? ApiPaths.services(applications.project())
                : ApiPaths.applications(applications.project());
    }

    private Optional<Finding> taken(Workload workload, ObjectNode wanted) {
        Manifest manifest = new Manifest(wanted, "");
        if (own.stream().anyMatch(present -> present.is(wanted))) {
            return Optional.empty();
        }
        return applications
                .api()
                .find(collection(manifest.kind()) + "/" + ApiPaths.encode(manifest.name()))
                .map(present -> present.at("/metadata/labels").path(Stack.LABEL).asText())
                .filter(other -> !lostItsLabels(workload, manifest, other))
                .map(other -> new Finding(
                        true,
                        workload.place(),
                        manifest + " is there already, "
                                + (other.isEmpty()
                                        ? "not from a compose file"
                                        : "from the compose project '" + other + "', and this is '" + name + "'"),
                        "deploy to another --project, or rename the service"
                                + (other.isEmpty() ? "" : "; if both are the same, write 'name: " + other + "'")));
    }

    /**
     * Detects a volume that moved to another service. It would start empty there, because its claim is named after the
     * service.
     */
    private Optional<Finding> moved(Stack stack, Workload workload, Mounts.Volume volume) {
        List<Present> users = own.stream()
                .filter(present -> volume.size() != null
                        && VolumeClaims.namedBy(present.object()).contains(volume.claim(present.name())))
                .filter(present -> present.name().equals(workload.name()) || !keeps(stack, present.name(), volume))
                .toList();
        if (users.isEmpty() || users.stream().anyMatch(user -> user.name().equals(workload.name()))) {
            return Optional.empty();
        }
        String user = users.getFirst().name();
        return Optional.of(new Finding(
                true,
                workload.place(),
                "the data of its volume '" + volume.name() + "' belongs to the service '" + user
                        + "', and the volume would start empty",
                "statemesh apps delete " + user + "; to keep the data, declare the volume as {external: true, name: "
                        + volume.claim(user) + "}"));
    }

    /**
     * Two services may each have a volume of the same name, when both mount the same path without naming the volume.
     */
    private static boolean keeps(Stack stack, String service, Mounts.Volume volume) {
        return stack.workloads().stream()
                .filter(workload -> workload.name().equals(service))
                .flatMap(workload -> workload.spec().volumes().stream())
                .anyMatch(kept -> kept.name().equals(volume.name()));
    }

    /**
     * Whether an unlabelled application belongs to this stack, as its Service shows. Older versions drop the labels on
     * a rollback.
     */
    private boolean lostItsLabels(Workload workload, Manifest wanted, String stackLabel) {
        return wanted.isApplication()
                && stackLabel.isEmpty()
                && own.stream()
                        .anyMatch(
                                present -> !present.runs() && present.workload().equals(workload.name()));
    }

    private static boolean isHeadless(JsonNode service) {
        return service.at("/spec/clusterIP").asText().equals("None");
    }
}
