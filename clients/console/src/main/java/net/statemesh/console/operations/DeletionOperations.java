// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.operations;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.deploy.DeployOptions;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.deletion.ApplicationDeletion;
import net.statemesh.cli.operation.deletion.BucketDeletion;
import net.statemesh.cli.operation.deletion.DatabaseDeletion;
import net.statemesh.cli.operation.deletion.FileSystemDeletion;
import net.statemesh.cli.operation.deletion.MachineDeletion;
import net.statemesh.cli.operation.deletion.ProjectDeletion;
import net.statemesh.cli.operation.deletion.VolumeDeletion;
import net.statemesh.cli.operation.rollback.ApplicationRollback;
import net.statemesh.cli.store.ProjectBuckets;
import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.cli.store.ProjectFileSystems;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.console.deploy.RequestFields;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.projects.SelfService;

/** Deletions and rollbacks. */
final class DeletionOperations {
    static final Map<String, Function<OperationRequest, Operation<?>>> BY_NAME = Map.of(
            "delete-application", DeletionOperations::application,
            "delete-machine", DeletionOperations::machine,
            "delete-volume", DeletionOperations::volume,
            "delete-bucket", DeletionOperations::bucket,
            "delete-file-system", DeletionOperations::fileSystem,
            "delete-database", DeletionOperations::database,
            "delete-archive", DeletionOperations::archive,
            "delete-project", DeletionOperations::project,
            "rollback", DeletionOperations::rollback);

    /** For each step of a run. */
    private static final Duration TIMEOUT = DeployOptions.DEFAULT.timeout();

    /** For a plan, which sends nothing while it waits, and so must end before a proxy's idle timeout. */
    private static final Duration PLAN_TIMEOUT = Duration.ofSeconds(25);

    private DeletionOperations() {}

    private static Operation<?> application(OperationRequest request) {
        RequestFields input = request.fields("name", "stack", "storage");
        Applications applications = new Applications(request.api(), request.project());
        return new ApplicationDeletion(applications)
                .plan(
                        List.of(applications.findExactly(input.required("name"))),
                        new ApplicationDeletion.Options(input.flag("stack"), input.flag("storage"), TIMEOUT));
    }

    private static Operation<?> machine(OperationRequest request) {
        RequestFields input = request.fields("name", "keepDisks");
        return new MachineDeletion(new ProjectVms(request.api(), request.project()))
                .plan(input.required("name"), input.flag("keepDisks"), Duration.ZERO);
    }

    private static Operation<?> volume(OperationRequest request) {
        RequestFields input = request.fields("name", "purge");
        return new VolumeDeletion(new ProjectVolumes(request.api(), request.project()))
                .plan(input.required("name"), input.flag("purge"));
    }

    private static Operation<?> bucket(OperationRequest request) {
        RequestFields input = request.fields("name", "objects");
        return new BucketDeletion(new ProjectBuckets(request.api(), request.project()))
                .plan(input.required("name"), input.flag("objects"), PLAN_TIMEOUT);
    }

    private static Operation<?> fileSystem(OperationRequest request) {
        RequestFields input = request.fields("name", "purge");
        return new FileSystemDeletion(new ProjectFileSystems(request.api(), request.project()))
                .plan(input.required("name"), input.flag("purge"), TIMEOUT);
    }

    private static Operation<?> database(OperationRequest request) {
        RequestFields input = request.fields("name", "backups");
        return databases(request).plan(input.required("name"), input.flag("backups"));
    }

    private static Operation<?> archive(OperationRequest request) {
        return databases(request).planArchive(request.fields("name").required("name"), TIMEOUT);
    }

    private static DatabaseDeletion databases(OperationRequest request) {
        return new DatabaseDeletion(new ProjectDatabases(request.api(), request.project()));
    }

    private static Operation<?> project(OperationRequest request) {
        RequestFields input = request.fields("name", "stores");
        String name = input.required("name");
        if (!name.equals(request.project())) {
            throw ConsoleErrors.invalid("input.name", "the name of the project");
        }
        SelfService selfService = new SelfService(request.zone(), InstantSource.system());
        return new ProjectDeletion(request.api(), name, () -> selfService.delete(request.caller(), request.api(), name))
                .plan(input.flag("stores"));
    }

    private static Operation<?> rollback(OperationRequest request) {
        RequestFields input = request.fields("name", "release");
        Integer release = input.number("release");
        return new ApplicationRollback(
                        new Applications(request.api(), request.project()),
                        listener -> Deployer.inServer(request.api(), request.project(), listener))
                .plan(input.required("name"), release == null ? null : Long.valueOf(release), DeployOptions.DEFAULT);
    }
}
