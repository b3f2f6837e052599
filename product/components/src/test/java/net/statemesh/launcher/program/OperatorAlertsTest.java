// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.api.SystemNames;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.join.grant.GrantRoles;
import net.statemesh.join.grant.GrantStore;
import net.statemesh.join.grant.NodeWebhooks;
import net.statemesh.launcher.prometheus.AlertRules;
import net.statemesh.machine.Json;
import net.statemesh.machine.Webhook;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.membership.WireGuardKey;
import net.statemesh.zone.leader.ZoneLease;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorAlertsTest {
    private static final JsonNode WATCHDOG = alert("Watchdog", "", "", "firing");

    private List<JsonNode> alerts = List.of(
            WATCHDOG, down("one"), down("two"), down("other"), alert("ComponentDown", "component", "etcd", "firing"));

    @Test
    void theLeaderTellsEachOperatorAboutOnlyTheirNode(@TempDir Path root) throws Exception {
        try (AlertFixture zone = new AlertFixture(root)) {
            subscribe(zone, "one", "/one");
            subscribe(zone, "two", "/broken");
            subscribe(zone, "etcd", "/namesake");
            lead(zone, "control-10");
            on("control-1", true).deliver(zone.administrator);
            on("control-10", false).deliver(zone.administrator);
            assertThat(zone.received)
                    .as("calls of a standby, or to a private address")
                    .isEmpty();

            OperatorAlerts leader = on("control-10", true);
            leader.deliver(zone.administrator);
            leader.deliver(zone.administrator);
            assertThat(zone.received)
                    .containsExactlyInAnyOrder(
                            "/one firing NodeUnhealthy one",
                            "/broken firing NodeUnhealthy two",
                            "/broken firing NodeUnhealthy two");

            zone.received.clear();
            alerts = List.of(WATCHDOG);
            lead(zone, "control-1");
            on("control-1", true).deliver(zone.administrator);
            assertThat(zone.received).containsExactly("/one resolved NodeUnhealthy one");
        }
    }

    @Test
    void anAlertDoesNotEndBecauseMonitoringRestartsOrFails() {
        assertThat(OperatorAlerts.changes(List.of(), Set.of("one"))).isEmpty();
        for (JsonNode doubt : List.of(
                alert("NodeUnhealthy", "node", "one", "pending"),
                alert("HealthChecksStopped", "", "", "pending"),
                alert("CheckFailing", "api", "", "pending"))) {
            assertThat(OperatorAlerts.changes(List.of(WATCHDOG, doubt), Set.of("one")))
                    .isEmpty();
        }
    }

    /** The check of a literal address opens no connection. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://127.0.0.1/",
                "https://[::1]/",
                "https://10.32.0.1/",
                "http://203.0.113.1/",
                "https://a:b@203.0.113.1/"
            })
    void theGuardAcceptsOnlyHttpsOfPublicHosts(String url) {
        assertThatThrownBy(() -> Webhook.checked(url, false)).hasMessage("Its scheme or address is not allowed.");
        assertThat(Webhook.checked("https://203.0.113.1/", false).uri()).hasHost("203.0.113.1");
    }

    private OperatorAlerts on(String machine, boolean allowsPrivate) {
        return new OperatorAlerts(new AlertRules("z", machine, 0), () -> alerts, allowsPrivate);
    }

    private static void lead(AlertFixture zone, String machine) {
        zone.administrator
                .resource(new LeaseBuilder()
                        .withNewMetadata()
                        .withNamespace(SystemNames.NAMESPACE)
                        .withName(ZoneLease.NAME)
                        .endMetadata()
                        .withNewSpec()
                        .withHolderIdentity(machine + "_1")
                        .endSpec()
                        .build())
                .serverSideApply();
    }

    /** Enrollment accepts only HTTPS, so the URL is replaced afterwards. */
    private static void subscribe(AlertFixture zone, String node, String path) {
        GrantStore grants = new GrantStore(zone.administrator);
        ZoneAddresses addresses = ZoneAddresses.parse("range", "10.32.0.0/11");
        WireGuardKey key = new WireGuardKey(
                Base64.getEncoder().encodeToString("7".repeat(32).getBytes(UTF_8)));
        grants.putControl(
                new Grant(node, node, "", key, addresses.nodeAddress(0), addresses.podRange(0), MemberRole.NODE, null));
        new NodeWebhooks(zone.administrator).set(grants.find(node).orElseThrow(), "https://127.0.0.1/");
        zone.administrator
                .secrets()
                .inNamespace(GrantRoles.NAMESPACE)
                .withName(node)
                .edit(secret -> secret.edit()
                        .addToData(
                                "url",
                                Base64.getEncoder()
                                        .encodeToString(zone.url(path).getBytes(UTF_8)))
                        .build());
    }

    private static JsonNode down(String node) {
        return alert("NodeUnhealthy", "node", node, "firing");
    }

    private static JsonNode alert(String name, String check, String subject, String state) {
        return Json.tree(
                Map.of("state", state, "labels", Map.of("alertname", name, "check", check, "subject", subject)));
    }
}
