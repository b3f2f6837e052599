// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.RollbackSpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.GivenSecrets;
import net.statemesh.cli.application.ManagedApplications;
import net.statemesh.cli.application.ReleaseView;
import net.statemesh.cli.application.Releases;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.build.SourceBuilder;
import net.statemesh.cli.build.zone.BuildSize;
import net.statemesh.cli.build.zone.ZoneBuilder;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.url.FirstAnswer;
import org.jspecify.annotations.Nullable;

/**
 * Deploys to one project with the permissions of an API client. Every failure is a {@link StateMeshException}. Calls
 * block and keep no state. A deploy is not atomic: a failure does not undo earlier writes. The caller closes the
 * client.
 */
public final class Deployer {
    private final Applications applications;
    private final DeployContext context;

    /** @param urlCheck fails a waiting deploy whose URL is not routed; without it, ready replicas are enough */
    public Deployer(
            ApiClient api,
            String project,
            SourceBuilder builder,
            Optional<FirstAnswer> urlCheck,
            DeployListener listener) {
        this.applications = new Applications(api, project);
        this.context = new DeployContext(applications, builder, urlCheck, listener);
    }

    /**
     * For a server that acts for its users. It builds in the zone, and connects to nothing but the zone's own services.
     */
    public static Deployer inServer(ApiClient api, String project, DeployListener listener) {
        return new Deployer(api, project, new ZoneBuilder(api, BuildSize.AUTOMATIC), Optional.empty(), listener);
    }

    /** Validates and prices a request. It changes and builds nothing. */
    public DeployResult plan(DeployRequest request) {
        return run(request, new DeployMode(request.options(), true));
    }

    /**
     * Builds, validates, writes and, if the options say so, waits for the rollout. Compose files are also validated
     * before their builds. An interrupt stops a build, but not a rollout in the zone.
     */
    public DeployResult deploy(DeployRequest request) {
        if (request instanceof DeployRequest.OfApplication one && one.source() != null) {
            applications
                    .byName(one.name())
                    .ifPresent(found -> BuildVariables.requireEarlier(
                            found, one.build().arguments().keySet()));
        }
        return run(request, new DeployMode(request.options(), false));
    }

    /** Deploys one application as far as the guard allows once the image is built. */
    public ApplicationResult deploy(DeployRequest.OfApplication request, WriteGuard guard) {
        return new SettingsDeployment(context, new DeployMode(request.options(), false), request, guard).run();
    }

    /** Newest first. */
    public List<ReleaseView> releases(String application) {
        return Releases.of(applications, applications.find(application)).all();
    }

    /**
     * Makes a new release from an earlier one. {@link RollbackSpec} says what stays as it is.
     *
     * @param to a release number, or null for the newest release that served, other than the current one
     */
    public DeployResult rollback(String name, @Nullable Long to, DeployOptions options) {
        return rollback(name, to, new DeployMode(false, false, options.waits(), options.timeout(), Set.of()));
    }

    /** Validates a rollback, and changes nothing. */
    public DeployResult planRollback(String name, long to) {
        return rollback(name, to, new DeployMode(DeployOptions.DEFAULT, true));
    }

    private DeployResult rollback(String name, @Nullable Long to, DeployMode mode) {
        ApplicationView application = applications.find(name);
        ManagedApplications.rejectChange(application.object());
        ReleaseView target = Releases.of(applications, application).rollbackTarget(to);
        context.listener().progress(application.name() + "  back to release " + target.number());
        ApplicationSpec current = Statuses.spec(application.object());
        ApplicationSpec spec = RollbackSpec.of(current, target.template());
        if (!spec.equals(target.template().operatedAs(current))) {
            context.listener().progress("    the current guards, schedules and volumes stay");
        }
        return DeployResult.of(List.of(new Deployment(context, mode).fromSpec(application, spec)));
    }

    /**
     * Deletes the Source, Services and Secrets that deploys made for an application that has been deleted. It also
     * records the last image of a template's application.
     */
    public static void deleteBelongings(Applications applications, ApplicationView application) {
        DeployedStack.deleteNames(applications, application.object());
        Sources sources = new Sources(applications.api(), applications.project());
        if (ClientErrors.unlessForbidden(() -> sources.find(application.name()).isPresent(), false)) {
            sources.delete(application.name());
        }
        // An earlier release can have had Secrets even if the current one has none.
        try {
            new GivenSecrets(applications, application.name()).deleteAll();
        } catch (StateMeshException e) {
            if (!e.code().equals(ClientErrors.FORBIDDEN)
                    || application.object().path("spec").findValue("secret") != null) {
                throw e;
            }
        }
        TemplateSecret.recordDeletion(applications, application);
    }

    private DeployResult run(DeployRequest request, DeployMode mode) {
        return switch (request) {
            case DeployRequest.OfApplication one ->
                DeployResult.of(
                        List.of(new SettingsDeployment(context, mode, one, _ -> WriteGuard.Scope.SETTINGS).run()));
            case DeployRequest.OfFiles files -> new FileDeployment(context, mode, files.settings()).run(files.files());
        };
    }
}
