// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.console.http.Json;
import org.junit.jupiter.api.Test;

class AdminRoutesTest {
    private final TestConsole console = TestConsole.reset();
    private final TestBrowser administrator = TestAdministrator.signedIn(console);
    private final String name = console.name("ada");

    @Test
    void addedUserSignsInUntilRevokedWithTheirTokens() {
        String token = administrator
                .post("/api/admin/users", Map.of("name", name, "days", 1))
                .expect(200)
                .at("/token");
        Stream.of(name, "admin")
                .forEach(taken -> administrator
                        .post("/api/admin/users", Map.of("name", taken, "days", 1))
                        .expect(409));
        administrator
                .post("/api/admin/users", Map.of("name", name, "days", 2, "renew", true))
                .expect(200);
        TestBrowser user = console.browser();
        user.post("/api/login/token", Map.of("token", token)).expect(200);
        user.get("/api/admin/users").expect(403);
        String project = console.project(name);
        user.post(
                        "/api/projects/" + project + "/tokens",
                        Map.of(
                                "name",
                                "ci",
                                "application",
                                "shop",
                                "days",
                                1,
                                "server",
                                console.zone().apiServer().toString()))
                .expect(200);
        // The API server of a real zone records the creator itself.
        ObjectNode creator = Json.object();
        creator.withObject("/metadata/annotations")
                .put(Annotations.AUTHOR, "system:serviceaccount:statemesh-users:" + name);
        console.administrator()
                .mergePatch("/api/v1/namespaces/" + project + "/serviceaccounts/deploy-token-ci", creator);

        assertThat(administrator.delete("/api/admin/users/" + name).expect(200).at("/revoked/0"))
                .isEqualTo("deploy token ci in project " + project);
        user.get("/api/session").expect(401);
        administrator.delete("/api/admin/users/" + name).expect(404);
        assertThat(administrator
                        .post("/api/admin/users", Map.of("name", name, "days", 1))
                        .expect(409)
                        .at("/message"))
                .contains("would inherit", project);
    }

    @Test
    void settingsChangeTogetherOrNotAtAll() {
        console.set("cliDays=5", "browserHours=3");
        patch("sign-in", Map.of("settings", Map.of("wallets", "false", "cliDays", "0")))
                .expect(400);
        patch("sign-in", Map.of("settings", Map.of("blokced", ""))).expect(400);
        patch("sign-in", Map.of("settings", Map.of("selfService", "true", "cliDays", "")))
                .expect(200);

        assertThat(UserObjects.storedSettings(console.administrator()))
                .isEqualTo(Map.of("selfService", "true", "browserHours", "3"));
    }

    @Test
    void quotaKeepsTheFieldsThatAreNotNamed() {
        String path = "quotas/" + console.project(name);
        patch(path, Map.of("cpu", "2", "memory", "4Gi", "pods", "7")).expect(200);
        Map.of("cpu", "2Gi", "memory", "512MB", "storage", "1Mi", "pods", "-1")
                .forEach((field, value) -> assertThat(
                                patch(path, Map.of(field, value)).expect(400).at("/message"))
                        .contains("'" + field + "'"));

        TestBrowser.Response changed = patch(path, Map.of("cpu", "")).expect(200);
        assertThat(Stream.of("cpu", "memory", "pods").map(field -> changed.at("/spec/quota/" + field)))
                .containsExactly("", "4Gi", "7");
    }

    private TestBrowser.Response patch(String path, Object body) {
        return administrator.send("PATCH", "/api/admin/" + path, body);
    }
}
