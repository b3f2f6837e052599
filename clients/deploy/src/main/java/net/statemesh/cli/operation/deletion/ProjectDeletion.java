// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.deletion;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.access.Members;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.application.ManagedApplications;
import net.statemesh.cli.application.Projects;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.BucketErrors;
import net.statemesh.cli.store.FileSystemErrors;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeErrors;
import net.statemesh.cli.store.VolumeView;

/**
 * Deletes a project. Its databases, file systems, buckets and volumes need an explicit request.
 *
 * @param selfService has the console delete the project, for its owner, who has no permission to do so
 */
public record ProjectDeletion(ApiClient api, String project, Runnable selfService) {
    /** @param verb of the CLI, followed by the option that also deletes the store's backups */
    private record Stores(String noun, List<String> names, ErrorCode inUse, String verb, String option) {}

    /** The result tells whether the caller has deleted the project directly, and so can watch it disappear. */
    public Operation<Boolean> plan(boolean withStores) {
        if (project.equals(SystemNames.DEFAULT_PROJECT)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "Project 'default' is part of every zone and cannot be deleted.",
                    "statemesh apps delete NAME… --project default");
        }
        JsonNode object = api.find(ApiPaths.project(project)).orElseThrow(() -> Projects.unknown(api, project));
        SelfReviews self = new SelfReviews(api);
        boolean isDirect = self.may("delete", "projects", "", project);
        if (!isDirect) {
            requireSelfService(object, self.name());
        }
        List<Stores> stores = stores();
        if (!withStores && !stores.isEmpty()) {
            throw stillHas(stores.getFirst());
        }
        return new Operation<>(describe(object, stores), _ -> {
            if (isDirect) {
                api.delete(ApiPaths.project(project));
            } else {
                selfService.run();
            }
            return isDirect;
        });
    }

    /** Throws unless the console may delete the project for this user. */
    public static void requireSelfService(JsonNode project, String user) {
        String name = Sentences.nameOf(project);
        boolean isOwn = project.at("/metadata/labels").has(ConsoleNames.SELF_SERVICE_LABEL)
                && Members.isPrimaryOwner(user, project);
        if (!isOwn || project.at("/spec/suspension").isObject()) {
            throw new StateMeshException(
                    ClientErrors.FORBIDDEN,
                    isOwn
                            ? "Project '" + name + "' is suspended, so you cannot delete it."
                            : "Only the primary owner of a self-service project can delete it.",
                    "ask the zone administrator to run: statemesh projects delete " + name);
        }
    }

    private OperationPlan describe(JsonNode object, List<Stores> stores) {
        String displayed = object.at("/spec/displayName").asText(project);
        List<String> applications = api.list(ApiPaths.applications(project)).stream()
                .filter(application -> ManagedApplications.removal(application).isEmpty())
                .map(Sentences::nameOf)
                .toList();
        OperationPlan.Builder plan = OperationPlan.asking("Delete project '" + project + "' with "
                        + Words.count(applications.size(), "application") + "?")
                .changes("The project '" + project + "'" + (displayed.equals(project) ? "" : " (" + displayed + ")")
                        + " is deleted with everything in it. Neither it nor its deleted stores can be brought back.");
        stores.forEach(some -> plan.changes("This includes the " + Sentences.named(some.noun(), some.names()) + "."));
        stops("This stops the ", "application", applications, plan);
        stops("This shuts down the ", "virtual machine", names(new ProjectVms(api, project).path()), plan);
        stops("Nothing responds any more at the ", "domain", names(ApiPaths.domains(project)), plan);
        stops("Pushes no longer deploy the ", "application", names(Sources.path(project)), plan);
        plan.stops("Its members and deploy tokens lose their access.");
        if (!stores.isEmpty()) {
            plan.stays("The zone keeps the volumes that hold this data for " + VolumeNames.KEPT.toDays()
                    + " days, and only the zone's administrator can recover them.");
        }
        return plan.stays("Its bills stay readable.")
                .costs("All charges of the project end.")
                .build();
    }

    private static void stops(String introduction, String noun, List<String> names, OperationPlan.Builder plan) {
        if (!names.isEmpty()) {
            plan.stops(introduction + Sentences.named(noun, names) + ".");
        }
    }

    /** Each kind comes before the kinds that it consists of. */
    private List<Stores> stores() {
        List<String> volumes = new ProjectVolumes(api, project)
                .all().stream()
                        .filter(volume -> volume.isOwn() && !volume.isDeleted() && !volume.isGoing())
                        .map(VolumeView::name)
                        // It belongs to the buckets, and also outlives them while deleted ones are kept.
                        .filter(name -> !name.equals(ObjectServerNames.NAME))
                        .toList();
        return Stream.of(
                        new Stores(
                                "database",
                                names(Dependent.Kind.DATABASE.path(project)),
                                DatabaseErrors.IN_USE,
                                "databases",
                                " --backups"),
                        new Stores(
                                "file system",
                                names(Dependent.Kind.FILE_SYSTEM.path(project)),
                                FileSystemErrors.CONFLICT,
                                "files",
                                " --purge"),
                        new Stores(
                                "bucket",
                                names(Dependent.Kind.BUCKET.path(project)),
                                BucketErrors.IN_USE,
                                "buckets",
                                ""),
                        new Stores("volume", volumes, VolumeErrors.IN_USE, "volumes", ""))
                .filter(stores -> !stores.names().isEmpty())
                .toList();
    }

    private StateMeshException stillHas(Stores stores) {
        return new StateMeshException(
                stores.inUse(),
                "Project '" + project + "' still has " + stores.noun() + "s.",
                stores.names(),
                List.of(
                        "statemesh " + stores.verb() + " delete "
                                + stores.names().getFirst() + stores.option() + " --project " + project,
                        "statemesh projects delete " + project + " --stores"));
    }

    /** A kind that the zone lacks has no objects. */
    private List<String> names(String collection) {
        return api.findPath(collection).stream()
                .flatMap(list -> list.path("items").valueStream())
                .map(Sentences::nameOf)
                .toList();
    }
}
