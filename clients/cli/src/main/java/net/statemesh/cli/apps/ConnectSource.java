// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.source.BuildMethod;
import net.statemesh.api.source.SourceSpec;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Builds;
import net.statemesh.cli.application.GivenSecrets;
import net.statemesh.cli.application.RegistryLogin;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.build.BuildSource;
import net.statemesh.cli.build.zone.ZoneBuilder;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.deploy.DeployRequest;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.deploy.SourceChange;
import net.statemesh.cli.deploy.SourceRequests;
import net.statemesh.cli.local.ClientBuilder;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.source.SourceErrors;
import net.statemesh.cli.source.git.GitAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code git connect}. */
final class ConnectSource extends ProjectVerb {
    private static final String TOKEN_VARIABLE = "STATEMESH_GIT_TOKEN";

    @Parameters(index = "0", paramLabel = "NAME", description = "Application name.")
    private String name = "";

    @Parameters(
            index = "1",
            paramLabel = "URL[#BRANCH[:DIR]]",
            description =
                    "HTTPS address of the repository. The token of a private one is read from " + TOKEN_VARIABLE + ".")
    private String url = "";

    @Option(
            names = "--user",
            paramLabel = "USER",
            description = "User that the token belongs to, if the host needs it.")
    private @Nullable String user;

    @Option(
            names = "--trigger",
            paramLabel = "KIND",
            description = "How the zone learns of a push: webhook, poll or none (default: as before, or webhook).")
    private SourceSpec.@Nullable Trigger trigger;

    @Option(names = "--no-build", description = "Only connect, and build with the next push.")
    private boolean noBuild;

    @Option(names = "--no-wait", description = "Return once the build is queued.")
    private boolean noWait;

    @Mixin
    private final SourceFlags application = new SourceFlags();

    @Mixin
    private final BuildFlags build = new BuildFlags();

    @Mixin
    private final SiteFlags site = new SiteFlags();

    ConnectSource(Session session) {
        super(session);
    }

    @Override
    protected int runIn(ApiClient api, String project) {
        GitAddress address = address();
        BuildSettings settings = build.settings(session.environment().variables(), site.singlePage);
        BuildMethod method = build.method(site.singlePage);
        Applications applications = new Applications(api, project);
        Sources sources = new Sources(api, project);
        boolean exists = applications.byName(name).isPresent();
        checkFlags(exists);
        ZoneBuilder.requirePermission(api, project);
        Deployer.inServer(api, project, DeployListener.SILENT)
                .plan(DeployRequest.source(
                        name,
                        new BuildSource.Git(address),
                        settings,
                        SourceRequests.settings(api, project, application.settings(), Map.of())
                                .build()));
        if (!build.isEmpty()) {
            checkAgainstRepository(api, new BuildRequest(project, name, new BuildSource.Git(address), settings, null));
        }
        Optional<JsonNode> before = sources.find(name);
        GivenSecrets secrets = new GivenSecrets(applications, name);
        List<String> pullSecrets = RegistryLogin.place(build.logins(session), secrets);
        secrets.write();
        boolean hasSettings = !application.isEmpty()
                || (!exists
                        && before.map(Sources::spec).map(SourceSpec::settings).isEmpty());
        JsonNode source = new SourceChange(
                        address,
                        trigger != null ? trigger : earlierTrigger(before),
                        method.equals(BuildMethod.DETECTED) ? null : method,
                        settings.arguments().isEmpty() ? null : settings.arguments(),
                        pullSecrets,
                        hasSettings ? application.settings() : null,
                        Map.of())
                .write(applications, name);
        source = ConfirmSource.resume(sources, source);
        ShowSource.print(sources, source, true, output, session.console());
        if (!noBuild) {
            StartBuild.run(
                    new Builds(api, project), source, !application.isEmpty() || !exists, noWait, session.console());
        }
        return 0;
    }

    /** A Source that {@code deploy} has created names no trigger. */
    private static SourceSpec.Trigger earlierTrigger(Optional<JsonNode> source) {
        return source.filter(found -> found.path("spec").has("trigger"))
                .map(found -> Sources.spec(found).trigger())
                .orElse(SourceSpec.Trigger.WEBHOOK);
    }

    /** Refuses build settings that do not fit the repository's files. The zone's build checks them in any case. */
    private void checkAgainstRepository(ApiClient api, BuildRequest request) {
        try {
            build.builder(session, api).preview(request, DeployListener.SILENT);
        } catch (StateMeshException e) {
            // Only the zone may be able to reach the repository.
            if (!e.code().equals(SourceErrors.GIT)) {
                throw e;
            }
        }
    }

    private void checkFlags(boolean exists) {
        if (build.place == ClientBuilder.Place.LOCAL) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--builder is 'local', but the zone builds a connected repository.",
                    "statemesh deploy " + name + " --git URL --builder local");
        }
        if (exists && noBuild && !application.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "With --no-build, the settings of an existing application cannot change.",
                    "pass them to: statemesh deploy " + name);
        }
    }

    private GitAddress address() {
        GitAddress address = GitAddress.parse(url);
        String token = address.password().isEmpty()
                ? session.environment().variables().getOrDefault(TOKEN_VARIABLE, "")
                : address.password();
        if (user != null && token.isBlank()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--user needs a token in " + TOKEN_VARIABLE + ".",
                    "export " + TOKEN_VARIABLE + "=TOKEN");
        }
        return address.withLogin(user == null ? address.user() : user, token);
    }
}
