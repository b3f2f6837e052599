// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static net.statemesh.acceptance.journeys.Journey.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.InternetGit;
import net.statemesh.acceptance.InternetRegistry;
import net.statemesh.acceptance.Shell;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Webhooks and polls for a private repository, and images of a private registry, in a zone on upstream Kubernetes. */
@Tag("machines")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PushToDeployTest {
    private static final String REPOSITORY = "private/shop.git";
    private static final String BRANCH = "live/$(id);<b>'ü";
    private static final String MESSAGE = "$(id) `id` <img src=x> \"%s\"";
    private static final int MEASURED_PUSHES = 5;

    private Setup setup;
    private Actor owner;
    private InternetGit git;
    private Path folder;
    private PushHook hook;
    private String firstCommit;

    @BeforeAll
    void start() throws IOException {
        setup = Setup.startOrBorrow("--validators=1", "--nodes=2");
        owner = setup.customer(Capability.WORKLOADS).sibling("git").register().actor();
        git = new InternetGit(owner.home());
        folder = Files.createDirectories(owner.home().resolve("shop/web"));
        owner.run("cp", "/bin/busybox", folder.toString()).succeeded();
        Files.writeString(folder.resolve("Dockerfile"), """
                FROM scratch
                COPY busybox /bin/
                COPY index.html /www/
                RUN ["/bin/busybox", "grep", "-v", "broken", "/www/index.html"]
                CMD ["/bin/busybox", "sh", "-c", "trap exit TERM; busybox httpd -f -p 8080 -h /www & wait"]
                """);
        connect("shop", git.url(REPOSITORY) + "#" + BRANCH + ":web", "webhook");
        hook = PushHook.of(owner, "shop");
        firstCommit = push(BRANCH, "first");
        JsonNode built = hook.awaitBuild(hook.announce(BRANCH, firstCommit), "Succeeded");
        assertThat(built.path("commitMessage").asText()).isEqualTo(MESSAGE);
        awaitPage("shop", "first");
    }

    @AfterAll
    void stop() {
        try (Setup _ = setup;
                InternetGit _ = git) {
            owner.kubectl("delete", "sources,applications,jobs", "--all").succeeded();
        }
    }

    @Test
    void wrongSignatureAnotherBranchAndAReplayDeployNothing() throws IOException {
        assertBadWebhooksDeployNothing();
    }

    private void assertBadWebhooksDeployNothing() throws IOException {
        List<String> before = builds();
        String page = page("shop");
        String commit = push(BRANCH, "not announced");

        assertThat(new PushHook(owner, hook.url(), "wrong")
                        .send(BRANCH, commit)
                        .path("code")
                        .asText())
                .isEqualTo("SM-CONSOLE-003");
        assertThat(hook.send("main", push("main", "another branch")).toString()).contains("another branch");
        assertThat(hook.send(BRANCH, firstCommit).toString()).contains("delivered before");

        assertThat(builds()).isSubsetOf(before);
        assertThat(page("shop")).isEqualTo(page);
    }

    @Test
    void restartedConsoleFinishesTheBuildAndRecognizesReplays() throws IOException {
        String build = hook.announce(BRANCH, push(BRANCH, "restarted"));
        eventually(() -> assertThat(hook.status(build).has("startTime")).isTrue());
        setup.kill(List.of("master", "control-components"));
        hook.awaitBuild(build, "Succeeded");
        awaitPage("shop", "restarted");
        assertBadWebhooksDeployNothing();
    }

    @Test
    void quickPushesEndAtTheNewestCommitEvenIfTheirWebhooksAreReordered() throws IOException {
        String running = hook.announce(BRANCH, push(BRANCH, "one"));
        eventually(
                Duration.ofMillis(500),
                () -> assertThat(hook.status(running).has("commit")).isTrue());
        List<String> commits = List.of(push(BRANCH, "two"), push(BRANCH, "three"), push(BRANCH, "newest"));

        List<String> builds = commits.reversed().stream()
                .map(commit -> hook.announce(BRANCH, commit))
                .toList();

        builds.forEach(build -> hook.awaitBuild(build, "Succeeded", "Superseded"));
        awaitPage("shop", "newest");
        eventually(() -> assertThat(field("source/shop", "status.commit")).isEqualTo(commits.getLast()));
    }

    @Test
    void failedBuildLeavesTheReleaseAlone() throws IOException {
        String spec = field("application/shop", "spec");
        JsonNode failed = hook.awaitBuild(hook.announce(BRANCH, push(BRANCH, "broken")), "Failed");
        assertThat(failed.toString()).contains("Line 4 of the Dockerfile").doesNotContain(InternetGit.TOKEN);
        assertThat(field("application/shop", "spec")).isEqualTo(spec);
    }

    @Test
    void deployRemembersItsSourceWhoseBuildsCanBeCancelledAndGoWithTheApplication() throws IOException {
        Path slow = Files.createDirectories(owner.home().resolve("slow"));
        owner.run("cp", "/bin/busybox", slow.toString()).succeeded();
        String dockerfile =
                "FROM scratch\nCOPY busybox /bin/\nARG KEY\nRUN [\"/bin/busybox\", \"sh\", \"-c\", \"echo key=$KEY; busybox sleep %d\"]\n";
        Files.writeString(slow.resolve("Dockerfile"), dockerfile.formatted(0));
        String commit = git.push(slow, "slow.git", "main", "quick");
        owner.ok(
                "deploy",
                "slow",
                "--git",
                git.url("slow.git#main"),
                "--builder=zone",
                "--build-memory=512Mi",
                "--build-arg=KEY=build-secret",
                "--replicas=0");
        assertThat(owner.ok("apps", "releases", "slow")).contains(commit.substring(0, 7));

        Files.writeString(slow.resolve("Dockerfile"), dockerfile.formatted(600));
        git.push(slow, "slow.git", "main", "\033[2Jslow");
        String build =
                owner.ok("builds", "start", "slow", "--no-wait", "-o", "name").strip();
        eventually(() -> assertThat(hook.status(build).toString()).contains("key=***"));
        owner.ok("builds", "cancel", build);

        assertThat(owner.statemesh("builds", "logs", "slow", "--follow").all()).contains("key=***", "SM-SOURCE-014");
        assertThat(owner.kubectl("get", "jobs", "-o", "name").succeeded()).doesNotContain("slow");
        assertThat(owner.ok("builds", "list", "slow")).contains("Cancelled", "?[2Jslow");
        assertThat(owner.ok("git", "show", "slow")).contains(commit);

        owner.kubectl("delete", "application", "slow").succeeded();
        eventually(() -> assertThat(owner.kubectl("get", "sources,builds,secrets", "-o", "name")
                        .succeeded())
                .doesNotContain("slow"));
    }

    @Test
    void pollingDeploysAPush() throws IOException {
        connect("polled", git.url(REPOSITORY) + "#later:web", "poll");
        eventually(() ->
                assertThat(field("source/polled", "status.pollError")).contains("does not list the branch 'later'"));
        push("later", "polled");
        awaitPage("polled", "polled");
        assertThat(field("source/polled", "status.pollError")).isEmpty();
    }

    @Test
    void neitherAPollNorABuildReachesAServerOnTheMachinesNetwork() throws IOException {
        String host = owner.run("ip", "-json", "route", "get", setup.addressOf(Setup.CONTROL_MACHINE))
                .json()
                .findPath("prefsrc")
                .asText();
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(host, 0), 0, "/", exchange -> {
            try (exchange) {
                requests.incrementAndGet();
                exchange.sendResponseHeaders(404, -1);
            }
        });
        server.start();
        try {
            String inside = host + ":" + server.getAddress().getPort() + "/shop.git";
            setup.admin()
                    .on(Setup.CONTROL_MACHINE, "curl -sS --noproxy '*' -m 60 http://" + inside)
                    .succeeded();
            assertThat(requests.getAndSet(0))
                    .as("requests of the control machine itself")
                    .isOne();

            connect("direct", "http://" + inside, "poll");
            connect("moved", git.url("moved/" + inside), "poll");
            for (String source : List.of("source/direct", "source/moved")) {
                eventually(() -> assertThat(field(source, "status.pollError")).contains("public address"));
            }
            assertThat(git.log()).contains("/moved/");
            assertThat(owner.statemesh("builds", "start", "moved").all()).contains("cannot be fetched");
            assertThat(requests).hasValue(0);
        } finally {
            owner.kubectl("delete", "sources", "direct", "moved");
            server.stop(0);
        }
    }

    @Test
    void privateImageRunsOnlyWithTheRightLogin(@TempDir Path files) {
        try (InternetRegistry registry = new InternetRegistry(files)) {
            Function<String, Shell.Result> deploy = privateDeployment(registry);
            try {
                assertThat(deploy.apply("mistyped").all())
                        .contains("SM-ROLLOUT-001", "401")
                        .doesNotContain("mistyped");

                deploy.apply(InternetRegistry.PASSWORD).succeeded();
                Journey.awaitReplicas(owner, "private", 1);
            } finally {
                owner.ok("apps", "delete", "private", "--yes");
            }
            eventually(() -> assertThat(
                            owner.kubectl("get", "secrets", "-o", "name").succeeded())
                    .doesNotContain("private"));
        }
    }

    @Test
    void pullWaitsForALoginThatReachesTheNodeLate(@TempDir Path files) {
        try (InternetRegistry registry = new InternetRegistry(files)) {
            Function<String, Shell.Result> deploy = privateDeployment(registry);
            try {
                assertSucceedsWithLateSecrets("private", () -> deploy.apply(InternetRegistry.PASSWORD));
                assertThat(owner.ok("exec", "private", "--", "/bin/busybox", "ls", "/dev/statemesh-pull-secrets"))
                        .as("files with credentials")
                        .isEmpty();
            } finally {
                owner.ok("apps", "delete", "private", "--yes");
            }
        }
    }

    @Test
    void variableWhoseSecretReachesTheNodeLateDoesNotFailTheDeployment(@TempDir Path files) throws IOException {
        String image = "--image=" + field("application/shop", "spec.containers[0].image");
        String secret = "--secret=" + Files.writeString(files.resolve("key"), "value") + ":KEY";
        try {
            assertSucceedsWithLateSecrets(
                    "keyed",
                    () -> owner.statemesh("deploy", "keyed", image, "--port=8080", secret, Shell.LONG_TIMEOUT));
        } finally {
            owner.ok("apps", "delete", "keyed", "--yes");
        }
    }

    /** Prints the times from the end of {@code git push} until the Build has started. It asserts no time. */
    @Test
    void measuresPushToBuildStart() throws IOException {
        List<Long> millis = new ArrayList<>();
        for (int round = 0; round < MEASURED_PUSHES; round++) {
            String commit = push(BRANCH, "round " + round);
            Instant pushed = Instant.now();
            JsonNode status = hook.awaitBuild(hook.announce(BRANCH, commit), "Succeeded");
            assertThat(status.path("commit").asText()).isEqualTo(commit);
            millis.add(Duration.between(
                            pushed, Instant.parse(status.path("startTime").asText()))
                    .toMillis());
        }
        System.out.println("push-to-build-start " + millis.stream().sorted().toList() + " ms");
    }

    /** Pushes an image, and returns a function that deploys it with a password as the application {@code private}. */
    private Function<String, Shell.Result> privateDeployment(InternetRegistry registry) {
        String image = registry.pushWebServer();
        // The nodes would trust a public CA without this step.
        for (String node : setup.zone().nodes()) {
            Path trusted = setup.zone()
                    .folder()
                    .resolve("nodes/" + node + "/etc/statemesh/node/registries/" + registry.host());
            owner.run("install", "-Dt", trusted.toString(), registry.authority().toString())
                    .succeeded();
        }
        String login = "--registry-login=" + InternetRegistry.USER + "@" + registry.host();
        return password -> owner.shell()
                .with("STATEMESH_REGISTRY_PASSWORD", password)
                .run(owner.program(), "deploy", "private", "--image", image, "--port=8080", login, Shell.LONG_TIMEOUT);
    }

    /** Withholds the project's Secrets from the nodes until a kubelet has given up an attempt to start the application. */
    private void assertSucceedsWithLateSecrets(String application, Supplier<Shell.Result> deploy) {
        CompletableFuture<Shell.Result> deployment;
        try (LateSecrets _ = new LateSecrets(setup.admin(), field("application/shop", "metadata.namespace"))) {
            deployment = CompletableFuture.supplyAsync(deploy);
            eventually(() -> assertThat(deployment.isDone() || hasWaitedForASecret(application))
                    .as("a kubelet has reported the late Secret")
                    .isTrue());
        }
        deployment.join().succeeded();
    }

    /** Considers only the present pods, because events outlive the pods of other tests. */
    private boolean hasWaitedForASecret(String application) {
        String selector = "statemesh.net/application=" + application;
        return owner.kubectl("get", "pods", "-l", selector, "-o", "json")
                .json()
                .path("items")
                .valueStream()
                .filter(pod -> !pod.path("metadata").has("deletionTimestamp"))
                .map(pod -> "--field-selector=involvedObject.uid="
                        + pod.at("/metadata/uid").asText())
                .anyMatch(ofPod ->
                        owner.kubectl("get", "events", ofPod).succeeded().contains("failed to sync secret cache"));
    }

    private void connect(String name, String url, String trigger) {
        owner.shell()
                .with("STATEMESH_GIT_TOKEN", InternetGit.TOKEN)
                .run(
                        owner.program(),
                        "git",
                        "connect",
                        name,
                        url,
                        "--trigger=" + trigger,
                        "--user=" + InternetGit.USER,
                        "--port=8080",
                        "--build-memory=512Mi",
                        "--no-build")
                .succeeded();
    }

    private String push(String branch, String page) throws IOException {
        Files.writeString(folder.resolve("index.html"), page);
        return git.push(folder.getParent(), REPOSITORY, branch, MESSAGE);
    }

    private List<String> builds() {
        return owner.kubectl("get", "builds", "-o", "name").succeeded().lines().toList();
    }

    private String field(String object, String path) {
        return owner.kubectl("get", object, "-o", "jsonpath={." + path + "}").succeeded();
    }

    private String page(String application) {
        return owner.curl(field("application/" + application, "status.urls[0]"), "-f")
                .succeeded();
    }

    private void awaitPage(String application, String page) {
        eventually(() -> assertThat(page(application)).isEqualTo(page));
    }
}
