// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.builds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.application.Phase;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.source.BuildMethod;
import net.statemesh.api.source.BuildSpec;
import net.statemesh.api.source.BuildStatus;
import net.statemesh.api.source.SourceNames;
import net.statemesh.api.source.SourceSettings;
import net.statemesh.api.source.SourceSpec;
import net.statemesh.api.source.SourceStatus;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Builds;
import net.statemesh.cli.application.Projects;
import net.statemesh.cli.application.RegistryLogin;
import net.statemesh.cli.application.Rollout;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.build.BuildSource;
import net.statemesh.cli.build.FetchedCommit;
import net.statemesh.cli.build.SourceBuilder;
import net.statemesh.cli.build.zone.BuildSize;
import net.statemesh.cli.build.zone.ZoneBuilder;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.deploy.ApplicationResult;
import net.statemesh.cli.deploy.DeployOptions;
import net.statemesh.cli.deploy.DeployRequest;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.deploy.SourceRequests;
import net.statemesh.cli.deploy.WriteGuard;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.source.git.GitAddress;
import net.statemesh.console.http.Json;
import net.statemesh.console.zone.ZoneAccess;

/** Builds the head of a Source's branch and rolls it out, with the permissions of a developer of its project. */
final class SourceDeployment implements DeployListener {
    private static final int MAX_PLAN_CHARS = 32 << 10;
    private static final DeployOptions NO_WAIT =
            new DeployOptions(false, false, DeployOptions.DEFAULT.timeout(), Set.of());

    private final ZoneAccess zone;
    private final BuildRecord record;
    private final Function<ZoneBuilder, SourceBuilder> builders;
    private final BuildSpec build;
    private final String project;
    private final String name;
    private volatile JsonNode source = MissingNode.getInstance();
    private volatile boolean isDeployed;

    SourceDeployment(ZoneAccess zone, BuildRecord record, Function<ZoneBuilder, SourceBuilder> builders) {
        this.zone = zone;
        this.record = record;
        this.builders = builders;
        build = Builds.spec(record.claimed());
        project = record.queued().project();
        name = build.source();
    }

    void run() {
        source = new Sources(zone.own(), project).require(name);
        try (ApiClient api = zone.inProject(project)) {
            prepare(api);
            requireConfirmed(source);
            Applications applications = new Applications(api, project);
            Optional<JsonNode> atStart = applications.byName(name);
            requireTarget(atStart);
            atStart.ifPresent(application -> tieSourceTo(api, application));
            ApplicationResult result = deploy(api, atStart);
            ApplicationView written = result.view();
            Optional.ofNullable(result.build())
                    .map(plan -> record.log().withoutSecrets(plan).toString())
                    .filter(plan -> plan.length() <= MAX_PLAN_CHARS)
                    .ifPresent(plan -> record.set("plan", plan));
            record.set("image", written.object().at("/spec/containers/0/image").asText());
            record.set("phase", BuildStatus.Phase.DEPLOYING);
            tieSourceTo(api, written.object());
            ApplicationView view = new Rollout(applications, this)
                    .await(
                            name,
                            written.object().at("/metadata/generation").asLong(),
                            written.wantedReplicas() == 0 ? Phase.STOPPED : Phase.SERVING,
                            NO_WAIT.timeout());
            done(view.phaseOrPending().toLowerCase(Locale.ROOT) + "  " + view.ready() + " replicas");
            isDeployed = true;
        }
    }

    private void prepare(ApiClient api) {
        if (!record.claimed().at("/metadata/labels").has(SourceNames.LABEL)) {
            api.mergePatch(record.queued().path(), Json.object().set("metadata", Builds.belongingTo(source)));
        }
        BuildStatus status = Builds.status(record.claimed());
        if (status.attempts() > 1) {
            progress("  ! The build was interrupted. This is attempt " + status.attempts() + ".");
        }
        if (!status.job().isEmpty()) {
            ZoneBuilder.discard(api, project, status.job());
        }
        List<String> quotas = api.list("/api/v1/namespaces/" + project + "/resourcequotas").stream()
                .map(quota -> quota.at("/metadata/name").asText())
                .toList();
        for (Pause pause : Pause.values()) {
            if (quotas.contains(pause.quota())) {
                throw new StateMeshException(
                        pause == Pause.SUSPENDED ? Projects.SUSPENDED : BillingErrors.PAUSED,
                        "The build cannot start: " + pause.message() + ".",
                        "start a build once the project runs again");
            }
        }
    }

    private ApplicationResult deploy(ApiClient api, Optional<JsonNode> atStart) {
        Sources sources = new Sources(api, project);
        SourceSpec spec = Sources.spec(source);
        BuildMethod method = Objects.requireNonNullElse(spec.build(), BuildMethod.DETECTED);
        SourceSettings settings = spec.settings() != null && (atStart.isEmpty() || build.applySettings())
                ? spec.settings()
                : SourceSettings.DEFAULT;
        GitAddress address = sources.address(spec);
        Map<String, String> variables = sources.secret(spec.variablesSecret());
        Map<String, String> secretEnv = sources.secret(settings.envSecret());
        List<RegistryLogin> logins = RegistryLogin.read(api, project, spec.pullSecrets());
        Stream.of(List.of(address.secret()), variables.values(), secretEnv.values())
                .flatMap(Collection::stream)
                .forEach(record.log()::hide);
        logins.forEach(login -> record.log().hide(login.password() + "\n" + login.basic()));
        SourceBuilder builder = builders.apply(
                new ZoneBuilder(api, BuildSize.of(method.cpu(), method.memory()), logins, zone.publicAuthority()));
        return new Deployer(api, project, builder, Optional.empty(), this)
                .deploy(
                        new DeployRequest.OfApplication(
                                name,
                                null,
                                new BuildSource.Git(address),
                                SourceRequests.build(method, variables),
                                SourceRequests.settings(api, project, settings, secretEnv)
                                        .build(),
                                NO_WAIT),
                        now -> admit(atStart, now));
    }

    /** The application was read before the renewal, so whatever a later build writes makes this write a conflict. */
    private WriteGuard.Scope admit(Optional<JsonNode> atStart, Optional<JsonNode> now) {
        record.renew();
        requireConfirmed(connection()
                .orElseThrow(() -> abandoned(BuildStatus.Phase.CANCELLED, "The repository was disconnected.")));
        requireTarget(now);
        if (!annotation(now, Annotations.SOURCES).equals(annotation(atStart, Annotations.SOURCES))
                && !annotation(now, Annotations.CHANGED_BY).equals(SourceNames.account(project))) {
            throw abandoned(BuildStatus.Phase.SUPERSEDED, "A user deployed from Git while this build ran.");
        }
        boolean wasStoppedMeanwhile = isStopped(now) && !isStopped(atStart);
        if (wasStoppedMeanwhile && build.applySettings()) {
            throw abandoned(BuildStatus.Phase.CANCELLED, "The application was stopped while this build ran.");
        }
        return now.isEmpty() || build.applySettings() ? WriteGuard.Scope.SETTINGS : WriteGuard.Scope.IMAGE;
    }

    /** A Source creates its application once, and never changes a later one with the same name. */
    private void requireTarget(Optional<JsonNode> application) {
        boolean isGone = application
                .map(found -> found.path("metadata").hasNonNull("deletionTimestamp")
                        || owner().filter(uid -> !uid.equals(found.at("/metadata/uid")))
                                .isPresent())
                .orElseGet(() -> owner().isPresent()
                        || (!build.applySettings()
                                && !Sources.status(source).commit().isEmpty()));
        if (isGone) {
            throw abandoned(BuildStatus.Phase.CANCELLED, "The application was deleted.");
        }
        if (application.isEmpty() && Sources.spec(source).settings() == null) {
            throw new StateMeshException(
                    ClientErrors.NOT_FOUND,
                    "The application '" + name
                            + "' does not exist, and its Source has no spec.settings with which to create it.",
                    "deploy the application, or add the settings");
        }
    }

    private Optional<JsonNode> owner() {
        return source.at("/metadata/ownerReferences")
                .valueStream()
                .filter(owner -> owner.path("kind").asText().equals("Application"))
                .map(owner -> owner.path("uid"))
                .findFirst();
    }

    private void tieSourceTo(ApiClient api, JsonNode application) {
        if (owner().isEmpty()) {
            ObjectNode patch = Json.object();
            patch.putObject("metadata").set("ownerReferences", Sources.ownedBy("Application", application));
            source = api.mergePatch(Sources.path(project, name), patch);
        }
    }

    private void requireConfirmed(JsonNode connection) {
        if (Sources.spec(connection).refusesBuilds()) {
            throw abandoned(
                    BuildStatus.Phase.CANCELLED,
                    "The connection is suspended. Review it, and run: statemesh git confirm " + name);
        }
    }

    /** The present state of the Source that this build started with. */
    private Optional<JsonNode> connection() {
        return new Sources(zone.own(), project)
                .find(name)
                .filter(now -> now.at("/metadata/uid").equals(source.at("/metadata/uid")));
    }

    /** Waits for the pod of an interrupted build to go, because the project's next build needs its quota. */
    void discardJob() {
        try {
            if (!record.get("job").isEmpty()) {
                try (ApiClient api = zone.inProject(project)) {
                    ZoneBuilder.discard(api, project, record.get("job"));
                }
            }
        } catch (StateMeshException _) {
            // The pod exits without its client.
        }
    }

    /** Notes in the Source which commit was fetched, and whether it was deployed. */
    void recordCommit() {
        String commit = record.get("commit");
        if (!commit.isEmpty() && connection().isPresent()) {
            ObjectNode status = Json.object().put("fetchedCommit", commit);
            zone.own()
                    .mergePatch(
                            Sources.path(project, name) + "/status",
                            Json.object().set("status", isDeployed ? status.put("commit", commit) : status));
        }
    }

    @Override
    public void progress(String line) {
        record.log().add(line);
    }

    @Override
    public void buildOutput(String line) {
        progress(BuildStatus.OUTPUT_PREFIX + line);
    }

    @Override
    public void buildJob(String job) {
        record.set("job", job);
    }

    @Override
    public void done(String line) {
        progress(BuildStatus.DONE_PREFIX + line);
        FetchedCommit.parse(line).filter(_ -> record.get("commit").isEmpty()).ifPresent(this::fetched);
    }

    /** A repeated notification must not undo a rollback. */
    private void fetched(FetchedCommit commit) {
        record.set("commit", commit.id());
        record.set("commitMessage", record.log().clean(commit.subject()));
        SourceStatus last = Sources.status(source);
        if (record.queued().strength() == 0
                && commit.id().equals(last.commit())
                && commit.id().equals(last.fetchedCommit())) {
            throw abandoned(BuildStatus.Phase.SUPERSEDED, "An earlier build has deployed this commit.");
        }
    }

    private static boolean isStopped(Optional<JsonNode> application) {
        return application
                .filter(found -> found.at("/spec/stopped").asBoolean())
                .isPresent();
    }

    private static String annotation(Optional<JsonNode> application, String key) {
        return application
                .map(found -> found.at("/metadata/annotations").path(key).asText())
                .orElse("");
    }

    private static Outcomes.Abandoned abandoned(BuildStatus.Phase phase, String message) {
        return new Outcomes.Abandoned(Outcomes.of(phase, message));
    }
}
