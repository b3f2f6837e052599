// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.projects;

import static net.statemesh.console.TestConsole.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.project.DeletedProjects;
import net.statemesh.cli.access.AuditTrail;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.console.TestBrowser;
import net.statemesh.console.TestBrowser.Response;
import net.statemesh.console.TestConsole;
import net.statemesh.console.zone.Changes;
import org.junit.jupiter.api.Test;

class SelfServiceTest {
    private final TestConsole console = TestConsole.reset();
    private final String user = console.name("ada");
    private final TestBrowser browser = console.signedIn(user);

    @Test
    void isOffUntilTheAdministratorAllowsIt() {
        assertThat(create(browser, "shop").expect(403).at("/code")).isEqualTo("SM-LOGIN-003");
        assertThat(browser.get("/api/zone").json().get("selfService").isNull()).isTrue();
    }

    @Test
    void projectHasTheAdministratorsQuotaWhichItsOwnerCannotChange() {
        console.set("selfService=true", "cpu=500m");

        Response created = browser.post(
                        "/api/projects", Map.of("name", "shop", "spec", Map.of("owner", "eve", "quota", Map.of())))
                .expect(200);

        String name = created.at("/metadata/name");
        String quota = "/api/k8s/api/v1/namespaces/" + name + "/resourcequotas/statemesh-project";
        assertThat(name).matches("shop-\\p{XDigit}{6}");
        assertThat(created.at("/spec/owner")).isEqualTo(user);
        assertThat(browser.get(quota).at("/spec/hard/requests.cpu")).isEqualTo("500m");
        assertThat(browser.get(quota).at("/spec/hard/count~1secrets")).isEqualTo("200");
        browser.delete(quota).expect(403);
        browser.send("PATCH", "/api/k8s" + ApiPaths.project(name), "{}").expect(403);

        console.signedIn(console.name("eve")).delete("/api/projects/" + name).expect(403);
        browser.delete("/api/projects/" + console.project(user)).expect(403);
        browser.delete("/api/projects/" + name).expect(204);
        assertThat(new AuditTrail(console.administrator(), SystemNames.NAMESPACE).read())
                .filteredOn(entry -> entry.name().equals(name))
                .extracting(entry -> entry.user() + " " + entry.verb())
                .containsExactly(user + " delete", user + " create");
    }

    @Test
    void suspendedProjectCanBeNeitherDeletedNorReplaced() {
        console.set("selfService=true", "projectsPerUser=2");
        String name = create(browser, "spam").expect(200).at("/metadata/name");
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/spec/suspension").put("reason", "Spam");

        console.administrator().mergePatch(ApiPaths.project(name), patch);

        browser.delete("/api/projects/" + name).expect(403);
        create(browser, "again").expect(403);
    }

    @Test
    void recentDeletionsAreLimited() {
        console.set("selfService=true", "projectsPerUser=1");
        ObjectNode deleted = TokenAccounts.object("v1", "ConfigMap", DeletedProjects.CONFIG_MAP);
        IntStream.range(0, 4)
                .forEach(i -> deleted.withObject("/data").put("gone-" + i, "99999999999 self-service " + user));
        // The master may have recorded the projects that other tests deleted.
        String maps = "/api/v1/namespaces/" + SystemNames.NAMESPACE + "/configmaps";
        if (!UserObjects.create(console.administrator(), maps, deleted)) {
            console.administrator().mergePatch(DeletedProjects.PATH, deleted);
        }

        create(browser, "fifth").expect(409);

        console.administrator().delete(DeletedProjects.PATH);
        create(browser, "fifth").expect(200);
    }

    @Test
    void limitHoldsWhenInstancesRace() {
        console.set("selfService=true", "projectsPerUser=1");
        List<TestBrowser> instances = List.of(browser, console.browser(1));
        instances.getLast().cookies().putAll(browser.cookies());

        List<Integer> statuses = IntStream.range(0, 6)
                .boxed()
                .gather(Gatherers.mapConcurrent(
                        6, i -> create(instances.get(i % 2), "race").status()))
                .toList();

        int created = Collections.frequency(statuses, 200);
        assertThat(statuses).isSubsetOf(200, 409);
        assertThat(created).isLessThanOrEqualTo(1);
        eventually(() ->
                assertThat(browser.get("/api/projects").json().path("items")).hasSize(created));
    }

    @Test
    void objectThatLosesTheRaceForTheLastPlaceIsRemoved() {
        String collection = "/api/v1/namespaces/default/configmaps";
        ApiClient api = console.administrator();

        assertThatThrownBy(() ->
                        Changes.createWithinLimit(api, collection, TokenAccounts.object("v1", "ConfigMap", user), _ -> {
                            if (api.find(collection + "/" + user).isPresent()) {
                                throw LoginErrors.error(LoginErrors.LIMIT, "Another instance was faster.");
                            }
                        }))
                .hasMessageContaining("faster");

        assertThat(api.find(collection + "/" + user)).isEmpty();
    }

    @Test
    void reservedAndMalformedNamesAreRefused() {
        console.set("selfService=true");

        for (String name :
                List.of("", "Shop", "kube-system", "statemesh", "statemesh-users", "a/b", "a".repeat(41), "shop\n")) {
            assertThat(create(browser, name).expect(400).text()).contains("'name'");
        }
    }

    private static Response create(TestBrowser browser, String name) {
        return browser.post("/api/projects", Map.of("name", name));
    }
}
