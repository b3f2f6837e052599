// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.operations;

import static net.statemesh.console.TestConsole.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.dependents.Dependent.Kind;
import net.statemesh.cli.access.Tokens;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.console.TestBrowser;
import net.statemesh.console.TestConsole;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

/** The zone has no nodes, so applications have no replicas, and stores never become ready. */
class DeletionOperationsTest {
    private static final String STACK = """
            services:
              author: {image: "blog:1", scale: 0, volumes: ["pages:/data", "drafts:/drafts"]}
              server: {image: "blog:1", scale: 0, volumes: ["pages:/data"]}
            volumes: {pages: {}, drafts: {}}
            """;

    private final TestConsole console = TestConsole.reset();
    private final ApiClient admin = console.administrator();
    private final String user = console.name("owner");
    private final TestBrowser owner = console.signedIn(user);
    private final String project = console.project(user);
    private final String base = "/api/projects/" + project;

    @Test
    void planOfAnApplicationNamesWhatDependsOnItAndChangesNothing() {
        deploy(Map.of("name", "shop", "image", "shop:1", "replicas", 0));
        admin.mergePatch(
                ApiPaths.application(project, "shop"),
                json(
                        "{'spec': {'schedules': [{'name': 'nightly', 'cron': '0 3 * * *', 'run': {'command': ['report']}}]}}"));
        create(ApiPaths.domains(project), "CustomDomain", project + ".example", "{'application': 'shop'}");
        create(
                Sources.path(project),
                "Source",
                "shop",
                "{'repository': 'https://git.example/shop.git', 'branch': 'main', 'trigger': 'None'}");
        new Tokens(admin, project).create("ci", "shop", Duration.ofHours(1));

        JsonNode plan = owner.plan(project, "delete-application", Map.of("name", "shop"))
                .expect(200)
                .json();

        assertThat(plan.path("stops").toString())
                .contains(project + ".example", "https://git.example/shop.git", "scheduled job 'nightly'");
        assertThat(plan.path("stays").toString()).contains("deploy token 'ci'");
        assertThat(names(Kind.APPLICATION)).containsExactly("shop");
    }

    @Test
    void runIsRefusedIfThePlanHasChanged() {
        deploy(Map.of("name", "shop", "image", "shop:1", "replicas", 0));
        Map<String, String> input = Map.of("name", "shop");
        String digest = owner.plan(project, "delete-application", input).at("/digest");
        create(ApiPaths.domains(project), "CustomDomain", project + ".example", "{'application': 'shop'}");

        assertThat(owner.run(project, "delete-application", input, digest)
                        .expect(409)
                        .text())
                .contains(project + ".example");
        assertThat(names(Kind.APPLICATION)).containsExactly("shop");

        owner.perform(project, "delete-application", input);
        assertThat(names(Kind.APPLICATION)).isEmpty();
    }

    @Test
    void lastServiceOfAStackSaysWhatStays() {
        deployStack();

        assertThat(stays(owner.perform(project, "delete-application", Map.of("name", "author"))))
                .contains(
                        "The stack keeps its service 'server'.",
                        "'blog-pages' stays, and is still used by application/server")
                .contains("The volume 'author-drafts' stays with its data");
        assertThat(stays(owner.perform(project, "delete-application", Map.of("name", "server"))))
                .contains("The file system 'blog-pages' stays with its data, although nothing uses it");
        assertThat(names(Kind.FILE_SYSTEM)).containsExactly("blog-pages");
    }

    @Test
    void stackIsDeletedWithItsStorageInOneStep() {
        deployStack();
        create(Kind.FILE_SYSTEM.path(project), "FileSystem", "media", "{}");
        admin.mergePatch(
                ApiPaths.application(project, "server"),
                json(
                        "{'spec': {'shared': [{'name': 'blog-pages', 'path': '/data'}, {'name': 'media', 'path': '/media'}]}}"));

        TestBrowser.Response plan =
                owner.perform(project, "delete-application", Map.of("name", "author", "stack", true, "storage", true));

        assertThat(plan.json().path("changes").toString()).contains("'server'", "'author-drafts'", "'blog-pages'");
        assertThat(stays(plan)).contains("The file system 'media' stays");
        assertThat(names(Kind.FILE_SYSTEM)).containsExactly("media");
        assertThat(names(Kind.APPLICATION)).doesNotContain("author", "server");
        eventually(() ->
                assertThat(names(Kind.PERSISTENT_VOLUME_CLAIM)).doesNotContain("author-drafts", "shared.blog-pages"));
    }

    @Test
    void unusedStoresAndMachinesAreDeleted() {
        create(Kind.BUCKET.path(project), "Bucket", "photos", "{}");
        create(Kind.FILE_SYSTEM.path(project), "FileSystem", "media", "{}");
        create(Kind.DATABASE.path(project), "Database", "orders", "{}");
        String machines = new ProjectVms(admin, project).path();
        create(
                machines,
                "VirtualMachine",
                "oven",
                "{'image': {'source': 'tiny'}, 'disks': [{'name': 'root', 'size': '1Gi'}]}");

        owner.perform(project, "delete-bucket", Map.of("name", "photos", "objects", true));
        owner.perform(project, "delete-file-system", Map.of("name", "media", "purge", true));
        owner.perform(project, "delete-database", Map.of("name", "orders", "backups", true));
        owner.perform(project, "delete-machine", Map.of("name", "oven"));

        eventually(() -> {
            assertThat(names(Kind.BUCKET)).doesNotContain("photos");
            assertThat(names(Kind.FILE_SYSTEM)).isEmpty();
            assertThat(names(Kind.DATABASE)).isEmpty();
            assertThat(admin.list(machines)).isEmpty();
        });
    }

    @Test
    void projectWithStoresNeedsAnExplicitRequestAndItsOwnSelfServiceOwner() {
        console.set("selfService=true");
        String own =
                owner.post("/api/projects", Map.of("name", "mine")).expect(200).at("/metadata/name");
        create(Kind.BUCKET.path(own), "Bucket", "photos", "{}");

        owner.plan(project, "delete-project", Map.of("name", project)).expect(403);
        owner.plan(own, "delete-project", Map.of("name", project)).expect(400);
        assertThat(owner.plan(own, "delete-project", Map.of("name", own))
                        .expect(400)
                        .at("/message"))
                .contains("still has buckets");

        assertThat(owner.perform(own, "delete-project", Map.of("name", own, "stores", true))
                        .text())
                .contains("bucket 'photos'");
        eventually(() -> assertThat(admin.find(ApiPaths.project(own))).isEmpty());
    }

    @Test
    void rollbackOfAStoppedApplicationSaysWhatReturnsAndThatItStaysStopped() {
        deploy(Map.of("name", "shop", "image", "shop:1", "replicas", 0, "env", Map.of("MODE", "first")));
        deploy(Map.of("name", "shop", "image", "shop:2", "env", Map.of("MODE", "second", "EXTRA", "later")));
        admin.mergePatch(ApiPaths.application(project, "shop"), json("{'spec': {'stopped': true}}"));
        Map<String, Object> input = Map.of("name", "shop", "release", 1);

        assertThat(owner.plan(project, "rollback", input).expect(200).text())
                .contains("shop:1 replaces shop:2", "earlier values: MODE.", "removed: EXTRA.", "stays stopped")
                .doesNotContain("first", "second");
        assertThat(spec("shop").at("/containers/0/image").asText()).isEqualTo("shop:2");

        owner.perform(project, "rollback", input);
        assertThat(spec("shop").at("/containers/0/image").asText()).isEqualTo("shop:1");
        assertThat(spec("shop").path("stopped").asBoolean()).isTrue();
        owner.plan(project, "rollback", Map.of("name", "shop", "release", 9)).expect(400);
    }

    @Test
    void viewerAndStrangerGetNoPlan() {
        deploy(Map.of("name", "shop", "image", "shop:1", "replicas", 0));
        String member = console.name("viewer");
        TestBrowser viewer = console.signedIn(member);
        owner.send("PUT", base + "/members/" + member, Map.of("role", "viewer")).expect(204);

        for (TestBrowser browser : List.of(viewer, console.signedIn(console.name("stranger")))) {
            browser.plan(project, "delete-application", Map.of("name", "shop")).expect(403);
            browser.plan(project, "rollback", Map.of("name", "shop", "release", 1))
                    .expect(403);
        }
    }

    /** The volume controller, which this zone lacks, would create the file system. */
    private void deployStack() {
        deploy(Map.of("name", "blog", "compose", STACK));
        create(Kind.FILE_SYSTEM.path(project), "FileSystem", "blog-pages", "{}");
        eventually(() -> assertThat(names(Kind.PERSISTENT_VOLUME_CLAIM)).contains("author-drafts"));
    }

    private void deploy(Map<String, ?> request) {
        assertThat(owner.post(base + "/deploy", request).expect(200).text()).contains("\"type\":\"result\"");
    }

    private void create(String collection, String kind, String name, String spec) {
        admin.create(
                collection,
                TokenAccounts.object(ApiGroup.API_VERSION, kind, name).set("spec", json(spec)));
    }

    private JsonNode spec(String application) {
        return admin.get(ApiPaths.application(project, application)).path("spec");
    }

    private List<String> names(Kind kind) {
        return admin.list(kind.path(project)).stream()
                .map(object -> object.at("/metadata/name").asText())
                .toList();
    }

    private static String stays(TestBrowser.Response plan) {
        return plan.json().path("stays").toString();
    }

    private static JsonNode json(String text) {
        return Json.treeOrMissing(text.replace('\'', '"'));
    }
}
