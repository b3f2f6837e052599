// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.builds;

import static net.statemesh.console.TestConsole.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.source.BuildSpec;
import net.statemesh.api.source.BuildStatus;
import net.statemesh.api.source.BuildStatus.Phase;
import net.statemesh.api.source.SourceSettings;
import net.statemesh.api.source.SourceSpec;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Builds;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.build.BuildErrors;
import net.statemesh.cli.build.BuildFollower;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuildSource;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.build.FetchedCommit;
import net.statemesh.cli.build.SourceBuilder;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.cli.deploy.SourceChange;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.source.SourceErrors;
import net.statemesh.cli.source.git.GitAddress;
import net.statemesh.console.TestConsole;
import net.statemesh.console.http.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two runners with a real API server and master. The builder is fake, because the zone has no nodes. */
@Timeout(90)
class BuildRunnerTest {
    private static final String KEY = "first line\nsecond line\n";

    private final TestConsole console = TestConsole.reset();
    private final String project = console.project(console.name("owner"));
    private final ApiClient api = console.administrator();
    private final Applications applications = new Applications(api, project);
    private final Sources sources = new Sources(api, project);
    private final Builds builds = new Builds(api, project);
    private final BlockingQueue<BuildRequest> fetched = new LinkedBlockingQueue<>();
    private final Semaphore mayFinish = new Semaphore(0);
    private final List<BuildRunner> runners = new ArrayList<>();
    private volatile int head = 1;
    private volatile boolean fails;

    @BeforeEach
    void connect() {
        startRunner(Duration.ofMinutes(1));
        startRunner(Duration.ofMinutes(1));
        new SourceChange(
                        GitAddress.parse("https://ada:hunter22@git.example/shop.git#main"),
                        SourceSpec.Trigger.WEBHOOK,
                        null,
                        Map.of("KEY", KEY),
                        List.of(),
                        new SourceSettings(
                                null, 0, null, null, Map.of("A", "1"), null, List.of(), List.of(), List.of(), null),
                        Map.of("B", "runtime-secret"))
                .write(applications, "shop");
    }

    @AfterEach
    void stop() {
        runners.forEach(BuildRunner::close);
        sources.delete("shop");
    }

    @Test
    void firstBuildCreatesTheApplicationAndRecordsNoSecret() throws InterruptedException {
        String build = push();
        BuildRequest request = fetched.take();
        BuildStatus status = finish(build, Phase.SUCCEEDED);

        assertThat(request.settings().arguments()).isEqualTo(Map.of("KEY", KEY));
        assertThat(status.commitMessage()).isEqualTo("?[2J$(id)");
        assertThat(status.log()).contains("  | *** ***");
        assertThat(spec().at("/containers/0/env").findValuesAsText("name")).contains("A", "B");
        assertThat(Sources.status(sources.require("shop")).commit()).isEqualTo(commit(1));
        assertThat(status + " " + sources.require("shop") + spec())
                .doesNotContain("hunter22", "second line", "runtime-secret");
    }

    @Test
    @Tag("slow")
    void quickPushesEndAtTheNewestCommitAndARepeatedOneDeploysNothing() throws InterruptedException {
        running();
        for (int commit = 2; commit <= 5; commit++) {
            head = commit;
            push();
        }
        mayFinish.release(2);

        eventually(() -> assertThat(builds.of("shop"))
                .map(build -> Builds.status(build).phase())
                .containsExactlyInAnyOrder(
                        Phase.SUCCEEDED, Phase.SUCCEEDED, Phase.SUPERSEDED, Phase.SUPERSEDED, Phase.SUPERSEDED));
        assertThat(spec().at("/containers/0/image").asText()).isEqualTo("shop:5");
        ended(push(), Phase.SUPERSEDED);
    }

    @Test
    void suspendedConnectionDeploysNothing() throws InterruptedException {
        String begun = running();
        api.mergePatch(
                Sources.path(project, "shop"),
                Json.object().set("spec", Json.object().put("suspended", true)));

        finish(begun, Phase.CANCELLED);
        assertThat(ended(push(), Phase.CANCELLED).message()).contains("statemesh git confirm shop");
        assertThat(fetched).isEmpty();
        assertThat(applications.byName("shop")).isEmpty();
    }

    @Test
    void buildRecordsItsPlanWithoutSecrets() throws InterruptedException {
        finish(running(), Phase.SUCCEEDED);

        assertThat(Builds.plan(builds.of("shop").getFirst()))
                .contains(Json.object()
                        .put("start", "run\n1")
                        .put("install", "fetch ***")
                        .put("commit", commit(head)));
    }

    @Test
    @Tag("slow")
    void pushChangesOnlyTheImageAndAFailureNothing() throws InterruptedException {
        finish(running(), Phase.SUCCEEDED);
        head = 2;
        String build = running();
        api.mergePatch(
                ApiPaths.application(project, "shop"),
                Json.object()
                        .set(
                                "spec",
                                Json.object()
                                        .put("stopped", true)
                                        .put("replicas", 3)
                                        .putNull("entrypoints")));
        JsonNode wanted = Statuses.tree(Statuses.spec(applications.find("shop").object()));
        wanted.withObject("/containers/0").put("image", "shop:2");
        finish(build, Phase.SUCCEEDED);
        assertThat(spec()).isEqualTo(wanted);

        head = 3;
        fails = true;
        String broken = running();
        mayFinish.release();
        assertThatThrownBy(() -> new BuildFollower(DeployListener.SILENT).follow(builds, broken))
                .isInstanceOfSatisfying(StateMeshException.class, e -> {
                    assertThat(e.code()).isEqualTo(SourceErrors.GIT);
                    assertThat(e.sentence()).isEqualTo("*** is wrong.");
                });
        assertThat(spec()).isEqualTo(wanted);
    }

    @Test
    void cancellingStopsTheBuilderAndTheQueueGoesOn() throws InterruptedException {
        String first = running();
        String second = push();
        builds.cancel(first);

        ended(first, Phase.CANCELLED);
        assertThat(applications.byName("shop")).isEmpty();
        finish(second, Phase.SUCCEEDED);
    }

    @Test
    void deletedApplicationIsNotRevived() throws InterruptedException {
        finish(running(), Phase.SUCCEEDED);
        head = 2;
        String build = running();
        // Without its owner, the Source outlives the application, as it does while the garbage collector lags.
        api.mergePatch(
                Sources.path(project, "shop"),
                Json.object().set("metadata", Json.object().putNull("ownerReferences")));
        api.delete(ApiPaths.application(project, "shop"));

        finish(build, Phase.CANCELLED);
        eventually(() -> assertThat(applications.byName("shop")).isEmpty());
        ended(push(), Phase.CANCELLED);
    }

    @Test
    void buildOfALostConsoleIsTakenOverAndItsAttemptCannotWrite() {
        runners.forEach(BuildRunner::close);
        String build = push();
        BuildRecord lost = new BuildRecord(() -> api, QueuedBuild.of(builds.require(build)));
        startRunner(Duration.ZERO);

        eventually(() -> assertThat(fetched).isNotEmpty());
        assertThatThrownBy(lost::renew).isInstanceOf(Outcomes.Abandoned.class);
        assertThat(finish(build, Phase.SUCCEEDED).attempts()).isEqualTo(2);
    }

    @Test
    void unpaidProjectDoesNotBuild() {
        ObjectNode quota = TokenAccounts.object("v1", "ResourceQuota", Pause.OUT_OF_FUNDS.quota());
        quota.withObject("/spec/hard").put("pods", "0");
        api.create("/api/v1/namespaces/" + project + "/resourcequotas", quota);

        assertThat(ended(push(), Phase.FAILED).message()).contains("out of funds");
        assertThat(fetched).isEmpty();
    }

    @Test
    void accountOfBuildsIsConfinedToItsProject() {
        try (ApiClient account = console.zone().inProject(project)) {
            eventually(() -> assertThat(new SelfReviews(account).may("get", "projects", "", project))
                    .isTrue());
            assertThat(new SelfReviews(account).may("get", "applications", "default", ""))
                    .isFalse();
            assertThatThrownBy(() -> account.mergePatch(Sources.path(project, "shop") + "/status", Json.object()))
                    .isInstanceOfSatisfying(
                            StateMeshException.class, e -> assertThat(e.code()).isEqualTo(ClientErrors.FORBIDDEN));
        }
        assertThat(console.zone().own().listIfAllowed(ApiPaths.secrets(project)))
                .isEmpty();
    }

    @Test
    void tokenDoesNotFollowTheSourceToAnotherServer() {
        assertThat(moveTo("https://git.example/other.git").password()).isEqualTo("hunter22");
        assertThat(moveTo("https://git.example.org/shop.git").password()).isEmpty();
        assertThat(api.list(ApiPaths.secrets(project)))
                .hasSize(3)
                .noneMatch(secret -> secret.path("data").has("password"));
    }

    private GitAddress moveTo(String url) {
        return sources.address(
                Sources.spec(new SourceChange(GitAddress.parse(url), null, null, null, List.of(), null, Map.of())
                        .write(applications, "shop")));
    }

    private void startRunner(Duration silenceLimit) {
        runners.add(new BuildRunner(console.zone(), _ -> new FakeBuilder(), silenceLimit));
    }

    private String push() {
        return Builds.name(builds.start(
                sources.require("shop"), new BuildSpec("shop", BuildSpec.Trigger.WEBHOOK, "", "", false, false), null));
    }

    private String running() throws InterruptedException {
        String build = push();
        fetched.take();
        return build;
    }

    private BuildStatus finish(String build, Phase phase) {
        mayFinish.release();
        return ended(build, phase);
    }

    private BuildStatus ended(String build, Phase phase) {
        eventually(() -> assertThat(Builds.status(builds.require(build)))
                .matches(status -> status.phase().isFinished()));
        BuildStatus status = Builds.status(builds.require(build));
        assertThat(status.phase()).as(status.toString()).isEqualTo(phase);
        return status;
    }

    private JsonNode spec() {
        return Statuses.tree(Statuses.spec(applications.find("shop").object()));
    }

    private static String commit(int number) {
        return String.valueOf(number).repeat(40);
    }

    private final class FakeBuilder implements SourceBuilder {
        @Override
        public BuiltImage preview(BuildRequest request, DeployListener listener) {
            throw new AssertionError("a runner builds");
        }

        @Override
        public BuiltImage build(BuildRequest request, DeployListener listener) {
            if (!request.project().equals(project)) {
                throw new StateMeshException(SourceErrors.GIT, "Another test has left this Build.");
            }
            int commit = head;
            GitAddress address = ((BuildSource.Git) request.source()).address();
            listener.done(new FetchedCommit(commit(commit), "\033[2J$(id)").line(address.url()));
            listener.buildOutput(address.password() + " second line");
            fetched.add(request);
            try {
                mayFinish.acquire();
            } catch (InterruptedException _) {
                throw new StateMeshException(BuildErrors.LOST, "It was interrupted.");
            }
            if (fails) {
                throw new StateMeshException(SourceErrors.GIT, address.password() + " is wrong.");
            }
            return new BuiltImage(
                            "shop:" + commit,
                            List.of(),
                            List.of(),
                            new BuiltImage.Detected(
                                    Json.object().put("start", "run\n1").put("install", "fetch " + address.password()),
                                    8080,
                                    "",
                                    false))
                    .withCommit(commit(commit));
        }
    }
}
