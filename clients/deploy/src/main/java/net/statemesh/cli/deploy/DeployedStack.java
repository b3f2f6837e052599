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
import net.statemesh.cli.application.DeployListener;
import net.statemesh.cli.application.GivenSecrets;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.application.VolumeClaims;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.compose.ChangedSharing;
import net.statemesh.cli.compose.Finding;
import net.statemesh.cli.compose.Stack;
import net.statemesh.cli.compose.Workload;
import net.statemesh.cli.manifest.Manifest;

/** What a project has before a compose file is deployed: from earlier deploys of it, and from others. */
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

    /** A Service can neither get an address nor lose it. */
    static boolean mustMakeRoom(JsonNode service, Manifest wanted) {
        return isHeadless(service) != isHeadless(wanted.object());
    }

    /** Those that a compose file gave to an application; they cannot be its own, or the master would give them an address. */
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

    /** What runs now, for a plan that builds nothing. */
    String image(Workload workload) {
        return own.stream()
                .filter(present -> present.runs() && present.workload().equals(workload.name()))
                .map(present -> ApplicationView.of(present.object()).image())
                .findFirst()
                .orElse(Workload.UNBUILT);
    }

    /** Names that are somebody else's, and data that a service would be parted from. */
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

    /** Removes what the deployed services have no more, and names or removes services that have left the file. */
    void clear(Stack stack, boolean orphansToo, boolean dryRun, DeployListener listener) {
        List<ObjectNode> wanted = stack.workloads().stream()
                .flatMap(workload -> stack.objects(workload).stream())
                .toList();
        Set<String> deployed = stack.workloads().stream().map(Workload::name).collect(Collectors.toSet());
        for (Present present : own) {
            boolean orphan = !stack.declared().contains(present.workload());
            if (wanted.stream().anyMatch(present::is) || !(orphan || deployed.contains(present.workload()))) {
                continue;
            }
            String what = present.kind().toLowerCase(Locale.ROOT) + "/" + present.name();
            if (orphan && !orphansToo) {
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
                                        ? "from no compose file"
                                        : "from the compose project '" + other + "', and this is '" + name + "'"),
                        "deploy to another --project, or rename the service"
                                + (other.isEmpty() ? "" : "; if both are the same, write 'name: " + other + "'")));
    }

    /** A volume is named after its service, so it would begin empty in another one. */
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
                "the data of its volume '" + volume.name() + "' is with the service '" + user
                        + "', and it would begin empty",
                "statemesh apps delete " + user + "; to keep the data, declare the volume as {external: true, name: "
                        + volume.claim(user) + "}"));
    }

    /** Two services may each have a volume of the same name, when both mount the same path without naming the volume. */
    private static boolean keeps(Stack stack, String service, Mounts.Volume volume) {
        return stack.workloads().stream()
                .filter(workload -> workload.name().equals(service))
                .flatMap(workload -> workload.spec().volumes().stream())
                .anyMatch(kept -> kept.name().equals(volume.name()));
    }

    /** Earlier versions removed an application's compose labels on a rollback. Its Service still shows whose it is. */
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
