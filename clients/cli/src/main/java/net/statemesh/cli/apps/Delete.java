// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.time.Duration;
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
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.deletion.ApplicationDeletion;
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

    @Option(
            names = "--volumes",
            description =
                    "Also delete their volumes, and the shared volumes of a compose file, unless something else uses them.")
    private boolean withVolumes;

    @Option(
            names = "--stack",
            description = "Also delete the other services of their compose project or template instance.")
    private boolean wholeStack;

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
            if (!targets.isEmpty()) {
                Operation<?> deletion = new ApplicationDeletion(applications)
                        .plan(
                                targets,
                                new ApplicationDeletion.Options(
                                        wholeStack, withVolumes, wait.wanted() ? wait.timeout() : Duration.ZERO));
                if (confirmation.given(session, deletion.plan())) {
                    deletion.run(session.console());
                }
            }
        }
        return 0;
    }

    private List<ApplicationView> targets(Applications applications) {
        List<ApplicationView> targets = new ArrayList<>();
        for (String name : which.names.isEmpty() ? which.ids : which.names) {
            try {
                targets.add(applications.findExactly(name));
            } catch (StateMeshException e) {
                if (!ignoreMissing || !e.code().equals(ClientErrors.NOT_FOUND)) {
                    throw e;
                }
                session.console().progress("  " + name + " does not exist");
            }
        }
        return targets;
    }
}
