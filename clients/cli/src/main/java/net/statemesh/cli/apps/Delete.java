// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.ManagedApplications;
import net.statemesh.cli.application.Rollout;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.store.ProjectVolumes;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code apps delete}. */
@Command(mixinStandardHelpOptions = true)
public final class Delete implements Callable<Integer> {
    private final Session session;

    @ArgGroup(multiplicity = "1")
    private Targets which = new Targets();

    /** The applications to delete. {@code --id} exists for compatibility with StateMesh's public CLI. */
    private static final class Targets {
        @Parameters(arity = "1..*", paramLabel = "NAME", description = "Full names or IDs.")
        List<String> names = new ArrayList<>();

        @Option(names = "--id", paramLabel = "ID", hidden = true)
        List<String> ids = new ArrayList<>();
    }

    @Option(names = "--ignore-missing", description = "Succeed even if an application does not exist.")
    private boolean ignoreMissing;

    @Option(names = "--volumes", description = "Also delete their volumes, which are otherwise kept.")
    private boolean withVolumes;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    public Delete(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            Applications applications = new Applications(api, project.name(session));
            List<ApplicationView> targets = targets(applications);
            if (targets.isEmpty() || !confirmation.given(session, question(targets, applications.project()))) {
                return 0;
            }
            Rollout rollout = new Rollout(applications, new ConsoleListener(session.console()));
            for (ApplicationView application : targets) {
                api.delete(ApiPaths.application(applications.project(), application.name()));
            }
            for (ApplicationView application : targets) {
                if (wait.wanted()) {
                    rollout.awaitGone(application.name(), wait.timeout());
                }
                session.console().done("deleted  " + application.name());
                clearAfter(application, applications);
            }
        }
        return 0;
    }

    private List<ApplicationView> targets(Applications applications) {
        List<ApplicationView> targets = new ArrayList<>();
        for (String name : which.names.isEmpty() ? which.ids : which.names) {
            try {
                ApplicationView found = applications.findExactly(name);
                ManagedApplications.rejectChange(found.object());
                targets.add(found);
            } catch (StateMeshException e) {
                if (!ignoreMissing || !e.code().equals(ClientErrors.NOT_FOUND)) {
                    throw e;
                }
                session.console().progress("  " + name + " does not exist");
            }
        }
        return targets;
    }

    private void clearAfter(ApplicationView application, Applications applications) {
        Deployer.deleteBelongings(applications, application);
        ProjectVolumes volumes = new ProjectVolumes(applications.api(), applications.project());
        for (String name : ProjectVolumes.namedBy(application.object())) {
            if (withVolumes && volumes.isUsedOnlyBy(name, application.name())) {
                volumes.all().stream()
                        .filter(volume -> !volume.isDeleted() && volume.name().equals(name))
                        .forEach(volume -> session.console().done(volumes.delete(volume, false)));
            } else {
                session.console()
                        .progress("  kept  volume " + name + " with its data; to delete it: statemesh volumes delete "
                                + name);
            }
        }
    }

    private String question(List<ApplicationView> targets, String project) {
        List<String> parts = targets.stream()
                .map(app -> "'" + app.name() + "' (" + Words.count(app.readyReplicas(), "ready replica") + ")")
                .toList();
        return "Delete " + String.join(", ", parts) + " in project '" + project
                + (withVolumes ? "', volumes included?" : "'?");
    }
}
