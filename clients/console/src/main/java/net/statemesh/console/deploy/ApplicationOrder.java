// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import net.statemesh.api.source.BuildMethod;
import net.statemesh.api.source.SourceSettings;
import net.statemesh.api.source.SourceSpec;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Builds;
import net.statemesh.cli.application.GivenSecrets;
import net.statemesh.cli.application.Plan;
import net.statemesh.cli.application.RegistryLogin;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.build.BuildFollower;
import net.statemesh.cli.build.BuildSource;
import net.statemesh.cli.build.zone.ZoneBuilder;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.deploy.AppSettings;
import net.statemesh.cli.deploy.ApplicationResult;
import net.statemesh.cli.deploy.DeployOptions;
import net.statemesh.cli.deploy.DeployRequest;
import net.statemesh.cli.deploy.DeployResult;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.deploy.SourceChange;
import net.statemesh.cli.deploy.SourceRequests;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.source.git.GitAddress;
import net.statemesh.console.zone.Changes;
import org.jspecify.annotations.Nullable;

/**
 * What a request asks for one application. With a repository, the zone runs a Build, which the request only follows.
 *
 * @param buildEnv null keeps the stored build variables
 * @param logins for the image, or with a repository for its base images
 */
record ApplicationOrder(
        String name,
        @Nullable String image,
        @Nullable GitAddress git,
        SourceSpec.@Nullable Trigger trigger,
        @Nullable Map<String, String> buildEnv,
        List<RegistryLogin> logins,
        SourceSettings settings,
        Map<String, String> secretEnv,
        DeployOptions options)
        implements DeployBody.Order {
    @Override
    public DeployRequest request(ApiClient api, String project) {
        return request(api, project, RegistryLogin.place(logins, secrets(api, project)));
    }

    private DeployRequest request(ApiClient api, String project, List<String> pullSecrets) {
        AppSettings.Builder changes = SourceRequests.settings(api, project, settings, secretEnv);
        DeployRequest request = git == null
                ? DeployRequest.image(
                        name, image, changes.pullSecrets(pullSecrets).build())
                : DeployRequest.source(
                        name,
                        new BuildSource.Git(git),
                        SourceRequests.build(BuildMethod.DETECTED, variables(new Sources(api, project))),
                        changes.build());
        return request.with(options);
    }

    private Map<String, String> variables(Sources sources) {
        return buildEnv != null
                ? buildEnv
                : ClientErrors.unlessForbidden(
                        () -> sources.secret(sources.find(name)
                                .map(source -> Sources.spec(source).variablesSecret())
                                .orElse(null)),
                        Map.of());
    }

    @Override
    public DeployResult deploy(ApiClient api, String project, DeployListener listener) {
        if (git == null && logins.isEmpty()) {
            return DeployBody.Order.super.deploy(api, project, listener);
        }
        GivenSecrets secrets = secrets(api, project);
        List<String> pullSecrets = RegistryLogin.place(logins, secrets);
        DeployRequest request = request(api, project, pullSecrets);
        // A request that is not valid stores nothing.
        ApplicationResult planned = Deployer.inServer(api, project, DeployListener.SILENT)
                .plan(request)
                .applications()
                .getFirst();
        if (git == null) {
            secrets.write();
            return Deployer.inServer(api, project, listener).deploy(request);
        }
        Builds builds = new Builds(api, project);
        ZoneBuilder.requirePermission(api, project);
        Applications applications = new Applications(api, project);
        Optional<JsonNode> before = applications.byName(name).map(ApplicationOrder::spec);
        SourceChange change = new SourceChange(git, trigger, null, buildEnv, pullSecrets, settings, secretEnv);
        CompletableFuture<String> build = new CompletableFuture<>();
        Changes.complete(() -> {
            secrets.write();
            build.complete(Builds.name(builds.start(change.write(applications, name), true)));
        });
        listener.progress("  build " + build.join() + " is queued, and continues if you leave");
        JsonNode finished = new BuildFollower(listener).follow(builds, build.join());
        ApplicationView view = applications.findExactly(name);
        return DeployResult.of(List.of(new ApplicationResult(
                view,
                Plan.between(before, spec(view.object())),
                planned.manifest(),
                Builds.plan(finished).orElse(null),
                planned.maxHourlyMicros(),
                planned.stores())));
    }

    private GivenSecrets secrets(ApiClient api, String project) {
        return new GivenSecrets(new Applications(api, project), name);
    }

    private static JsonNode spec(JsonNode application) {
        return Statuses.tree(Statuses.spec(application));
    }

    /** Omits the values, which can be secret. */
    @Override
    public String toString() {
        return "ApplicationOrder[" + name + "]";
    }
}
