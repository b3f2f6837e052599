// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiObjects;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.cli.health.Check;
import net.statemesh.cli.health.MachineReports;
import net.statemesh.cli.health.ZoneObserver;
import org.junit.jupiter.api.Test;

class HealthTest {
    private final TestConsole console = TestConsole.reset();

    @Test
    void administratorReadsWhatAMachineHasPublished() {
        ApiClient api = console.administrator();
        MachineReports.publish(
                api, "one", "", List.of(Check.passing("component", "billing", "It runs.")), Instant.now());
        MachineReports.publish(
                api,
                "one",
                "",
                List.of(Check.failing("component", "billing", "It hangs.", "Look.")),
                Instant.now().plus(Duration.ofDays(1)));

        JsonNode report = administrator().get("/api/health").expect(200).json();

        assertThat(report.path("ready").asBoolean()).isFalse();
        assertThat(report.path("problems"))
                .map(JsonNode::asText)
                .contains("component billing on one: It hangs. Look.")
                .noneMatch(problem -> problem.startsWith("leader") || problem.startsWith("api"));
    }

    @Test
    void usersAndVisitorsAreRefused() {
        console.browser().get("/api/health").expect(401);
        console.signedIn(console.name("user")).get("/api/health").expect(403);
        String name = console.name("user");
        try (ApiClient api = console.zone().as(name, console.addUser(name))) {
            assertThatThrownBy(new ZoneObserver(api)::report).hasMessageContaining("Only the zone's administrator");
        }
    }

    private TestBrowser administrator() {
        ApiClient api = console.administrator();
        String name = ConsoleNames.ADMINISTRATOR_ACCOUNT;
        String accounts = "/api/v1/namespaces/" + SystemNames.NAMESPACE + "/serviceaccounts";
        UserObjects.create(api, accounts, TokenAccounts.object("v1", "ServiceAccount", name));
        ObjectNode binding = TokenAccounts.object("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "health-test");
        ApiObjects.bind(binding, "ClusterRole", "cluster-admin", SystemNames.NAMESPACE, name);
        api.create("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", binding);
        ObjectNode request = TokenAccounts.object("authentication.k8s.io/v1", "TokenRequest", name);
        request.putObject("spec").put("expirationSeconds", 3_600);
        TestBrowser browser = console.browser();
        browser.post(
                        "/api/login/token",
                        Map.of(
                                "token",
                                api.create(accounts + "/" + name + "/token", request)
                                        .at("/status/token")
                                        .asText()))
                .expect(200);
        return browser;
    }
}
