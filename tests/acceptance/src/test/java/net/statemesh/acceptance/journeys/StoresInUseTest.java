// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.Shell;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A project's owner tries to destroy each kind of store while it is in use, with kubectl, the CLI and the console's
 * server. All three give the zone's refusal. The system property {@code statemesh.zone} selects a zone of either engine.
 */
@Tag("machines")
class StoresInUseTest {
    private static final Pattern REFUSAL = Pattern.compile("SM-POLICY-001: (The .*? is in use by .*?)\\.(\\s|$)");

    /** How long the master may take to record the last of the users. */
    private static final Duration RECORDING = Duration.ofSeconds(45);

    private static final String TIMEOUT = "--timeout=6m";

    /**
     * How each client deletes one kind of store, and how it asks to destroy more.
     *
     * @param field of the spec that asks for it
     * @param option of the CLI that asks for it
     * @param input of the console's operation that asks for it
     */
    private record Kind(String noun, String resource, String command, String field, String option, String input) {
        static final Kind VOLUME = new Kind("volume", "persistentvolumeclaim", "volumes", "purge", "--purge", "purge");
        static final Kind BUCKET = new Kind("bucket", "bucket", "buckets", "deleteObjects", "--force", "objects");
        static final Kind DATABASE =
                new Kind("database", "database", "databases", "deleteBackups", "--backups", "backups");

        /** The API purges a file system only after its deletion. */
        static final Kind FILE_SYSTEM = new Kind("file system", "filesystem", "files", "", "--purge", "purge");
    }

    private record Store(Kind kind, String name, String user) {
        String resource() {
            return kind.resource() + "/" + name;
        }

        String refusal() {
            return "The " + kind.noun() + " '" + name + "' is in use by " + user;
        }
    }

    private Setup setup;
    private Actor owner;
    private String project;
    private String console;
    private String volume;

    @BeforeEach
    void register() {
        setup = Setup.startOrBorrow();
        project = "in-use-" + UUID.randomUUID().toString().substring(0, 6);
        owner = new Customer(setup, project, setup.admin().folder()).register().actor();
    }

    @AfterEach
    void cleanUp() {
        try (Setup started = setup) {
            if (started != null) {
                started.admin().kubectl("delete", "project", project, "--wait=false", "--ignore-not-found");
            }
        }
    }

    @Test
    void everyClientGetsTheSameRefusalAndTheProjectCanStillBeDeleted() throws IOException {
        signIn();
        List<Store> stores = createStores();
        awaitRecorded(stores);

        SoftAssertions.assertSoftly(softly -> {
            for (boolean destroys : List.of(false, true)) {
                stores.forEach(store -> tryEveryClient(store, destroys, softly));
            }
            softly.assertThatCode(() -> assertUntouched(stores))
                    .as("the stores afterwards")
                    .doesNotThrowAnyException();
            softly.assertThatCode(this::deleteProject)
                    .as("deleting the project")
                    .doesNotThrowAnyException();
        });
    }

    private List<Store> createStores() throws IOException {
        Path page = Files.createDirectories(owner.home().resolve("shop"));
        Files.writeString(page.resolve("index.html"), "shop");
        concurrently(
                () -> owner.ok("deploy", "shop", "--path", page.toString(), "--replicas=0", TIMEOUT),
                () -> owner.ok("databases", "create", "orders", "--size=1Gi", "--memory=256Mi", TIMEOUT),
                () -> owner.ok("files", "create", "media", TIMEOUT),
                () -> {
                    owner.ok("buckets", "create", "photos", TIMEOUT);
                    owner.ok("buckets", "create", "vault", TIMEOUT);
                });
        owner.ok(
                "deploy",
                "shop",
                "--replicas=1",
                "--volume=data:/data:320Mi",
                "--shared=media:/media",
                "--bucket=photos",
                "--database=orders",
                TIMEOUT);
        volume = "volumes.statemesh.net/" + field("persistentvolumeclaim/shop-data", ".spec.volumeName");
        // The schedule is what makes the volume a user of the bucket, whether or not a backup has completed.
        String folder = field("bucket/vault", ".status.endpoint") + "/" + field("bucket/vault", ".status.bucketName");
        patch(volume, "{\"backup\": {\"url\": \"%s/shop\"}}".formatted(folder)).succeeded();
        Journey.eventually(() -> assertThat(archive()).isNotEmpty());
        return List.of(
                new Store(Kind.VOLUME, "shop-data", "application/shop"),
                new Store(Kind.BUCKET, "photos", "application/shop"),
                new Store(Kind.FILE_SYSTEM, "media", "application/shop"),
                new Store(Kind.DATABASE, "orders", "application/shop"),
                new Store(Kind.BUCKET, archive(), "database/orders"),
                new Store(Kind.BUCKET, "vault", "persistentvolumeclaim/shop-data"),
                new Store(Kind.BUCKET, "files-media", "filesystem/media"));
    }

    private void awaitRecorded(List<Store> stores) {
        try {
            Awaitility.await()
                    .atMost(RECORDING)
                    .pollInSameThread()
                    .until(() -> stores.stream()
                            .allMatch(store -> owner.kubectl("delete", store.resource(), "--dry-run=server")
                                            .exitCode()
                                    != 0));
        } catch (ConditionTimeoutException _) {
            // The table reports which stores are not protected.
        }
    }

    private void tryEveryClient(Store store, boolean destroys, SoftAssertions softly) {
        String what = (destroys ? "destroying " : "deleting ") + store.resource();
        softly.assertThat(refusalIn(withKubectl(store, destroys)))
                .as("%s with kubectl", what)
                .isEqualTo(store.refusal());
        softly.assertThat(refusalIn(withCli(store, destroys)))
                .as("%s with the CLI", what)
                .isEqualTo(store.refusal());
        for (String step : List.of("plan", "run")) {
            softly.assertThat(refusalIn(withConsole(store, destroys, step)))
                    .as("%s in the console's %s", what, step)
                    .isEqualTo(store.refusal());
        }
    }

    private String withKubectl(Store store, boolean destroys) {
        Kind kind = store.kind();
        if (destroys && !kind.field().isEmpty()) {
            Shell.Result marked =
                    patch(kind.equals(Kind.VOLUME) ? volume : store.resource(), "{\"" + kind.field() + "\": true}");
            if (marked.exitCode() != 0) {
                return marked.all();
            }
        }
        return owner.kubectl("delete", store.resource(), "--wait=false").all();
    }

    private String withCli(Store store, boolean destroys) {
        List<String> command = List.of(store.kind().command(), "delete", store.name(), "--yes");
        Shell.Result result =
                owner.statemesh(destroys ? Journey.words(command, store.kind().option()) : Journey.words(command));
        return result.exitCode() == 1 ? result.err() : "unexpected exit " + result.exitCode();
    }

    private String withConsole(Store store, boolean destroys, String step) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("digest", "any");
        body.putObject("input").put("name", store.name()).put(store.kind().input(), destroys);
        String operation = "delete-" + store.kind().noun().replace(' ', '-');
        Shell.Result response =
                post("/api/projects/" + project + "/operations/" + operation + "/" + step, body.toString());
        if (!response.out().startsWith("{")) {
            return response.all();
        }
        JsonNode error = Shell.json(response.out());
        return error.has("code")
                ? error.path("code").asText() + ": " + error.path("message").asText()
                : response.out();
    }

    /** Returns the sentence of the refusal, or else the whole output, so that a mismatch shows it. */
    private static String refusalIn(String output) {
        Matcher refusal = REFUSAL.matcher(output);
        return refusal.find() ? refusal.group(1) : output;
    }

    private void assertUntouched(List<Store> stores) {
        assertThat(stores)
                .allSatisfy(store -> assertThat(field(store.resource(), ".metadata.deletionTimestamp"))
                        .isEmpty());
        Journey.exec(owner, "shop", "echo kept >/data/note && echo kept >/media/note")
                .succeeded();
    }

    private void deleteProject() {
        Actor admin = setup.admin();
        admin.ok("projects", "delete", project, "--stores", "--yes", TIMEOUT);
        Journey.eventually(() ->
                assertThat(admin.kubectl("get", "namespace", project).err()).contains("NotFound"));
    }

    /** Follows the link of {@code statemesh console}, and keeps the cookie. */
    private void signIn() {
        String[] link = Journey.json(owner, "console").path("url").asText().split("/#/signin\\?link=", 2);
        console = link[0];
        assertThat(post("/api/login/link", "{\"code\": \"" + link[1] + "\"}").succeeded())
                .contains(project);
    }

    private Shell.Result post(String path, String body) {
        String cookies = owner.home().resolve("cookies").toString();
        return owner.curl(
                console + path,
                "--max-time",
                "60",
                "--cookie",
                cookies,
                "--cookie-jar",
                cookies,
                "--header",
                "Origin: " + console,
                "--header",
                "Content-Type: application/json",
                "--data-raw",
                body);
    }

    private Shell.Result patch(String resource, String spec) {
        return owner.kubectl("patch", resource, "--type=merge", "--patch", "{\"spec\": " + spec + "}");
    }

    private String archive() {
        return field("database/orders", ".status.backups.archive");
    }

    private String field(String resource, String path) {
        return owner.kubectl("get", resource, "-o", "jsonpath={" + path + "}").succeeded();
    }

    private static void concurrently(Runnable... steps) {
        CompletableFuture.allOf(Stream.of(steps)
                        .map(step -> CompletableFuture.runAsync(step, Thread::startVirtualThread))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }
}
