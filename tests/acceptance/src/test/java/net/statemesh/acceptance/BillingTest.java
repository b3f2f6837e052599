// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A project's owner pays for workloads in a local zone. Each test waits for periods to end, so they build on each other. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BillingTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith("--billing", "--billing-period=15s", "--nodes=1");
    }

    @Test
    @Order(1)
    void ownerPaysFromAWalletButCannotGrantCredits() {
        String image = zone().kubectl("get", "application", Zone.EXAMPLE, "-o", "jsonpath={.spec.containers[0].image}")
                .succeeded();
        zone().kubectl("create", "deployment", "chart", "--image", image).succeeded();

        assertThat(zone().owner().ok("bill", "link", key())).contains("Funded").doesNotContain("the zone pays");
        assertThat(zone().statemesh("bill", "credit", "5", "--reason=gift").err())
                .contains("SM-BILLING-005");
        zone().owner().ok("bill", "limit", "0.0005");
        assertThat(zone().statemesh("apps", "scale", Zone.EXAMPLE, "1000").err())
                .contains("SM-BILLING-010");
        zone().owner().ok("bill", "limit", "none");
        assertThat(zone().statemesh("bill", "-p", "other", "limit", "0").err()).contains("--project after 'limit'");
    }

    @Test
    @Order(2)
    void emptyWalletPausesEveryPodAndADepositResumesThem() throws IOException {
        String url = zone().url(Zone.EXAMPLE);
        eventually(() -> assertThat(zone().statemesh("bill", "-o", "json")
                        .json()
                        .at("/account/hourlyMicros")
                        .asLong())
                .isPositive());
        assertThat(zone().statemesh("wallet", "withdraw", "all", key(), rpc()).err())
                .contains("will be paused");

        eventually(() -> assertThat(pods()).isEmpty());
        assertThat(zone().kubectl("get", "events").succeeded()).contains("PausePending", "OutOfFunds");
        assertThat(zone().kubectl("get", "application", Zone.EXAMPLE, "-o", "yaml")
                        .succeeded())
                .contains("OutOfFunds");
        assertThat(zone().kubectl("delete", "quota", "statemesh-out-of-funds").err())
                .contains("Forbidden");
        assertThat(zone().statemesh("apps", "scale", Zone.EXAMPLE, "3").all())
                .as("more replicas")
                .doesNotStartWith("exit 0")
                .contains("paused");
        assertThat(zone().statemesh("apps", "scale", Zone.EXAMPLE, "2").all())
                .as("fewer replicas")
                .startsWith("exit 0")
                .contains("still paused");

        zone().owner().ok("wallet", "deposit", "5", key(), rpc());
        eventually(() -> zone().curl(url, "--fail").succeeded());
        eventually(() -> assertThat(pods()).contains("pod/chart-"));
    }

    @Test
    @Order(3)
    void billMatchesTheChainAndTheOperatorIsPaid() throws IOException {
        assertThat(zone().owner().ok("bill", "-o", "csv")).contains("\"hello\",\"node-1\",cpu", "/chart");
        assertThat(verified().at("/wallets/0/verifiedMicros").asLong()).isPositive();
        assertThat(zone().admin()
                        .statemesh("node", "earnings", "node-1", "--claim", "-o", "json")
                        .json()
                        .findPath("claimedMicros")
                        .asLong())
                .isPositive();
    }

    @Test
    @Order(4)
    void ledgerSurvivesKillsAndTheLossOfItsDatabase() throws IOException {
        long charged = verified().path("chargeMicros").asLong();
        zone().kill("postgres");
        zone().kill("billing");
        String passphrase = "--passphrase-file="
                + Files.writeString(zone().home().resolve("passphrase"), "a long passphrase for a test");
        String backup = zone().home().resolve("zone.age").toString();
        zone().admin().ok("down", "--grace=0");
        zone().admin().ok("zone", "backup", backup, "--no-images", passphrase);
        for (String lost : List.of("billing", "postgres")) {
            Files.move(zone().folder().resolve(lost), zone().home().resolve(lost));
        }

        zone().admin().ok("zone", "restore", backup, "--replace", passphrase);
        zone().up("--billing", "--bare");

        eventually(() -> assertThat(verified().path("chargeMicros").asLong()).isGreaterThanOrEqualTo(charged));
    }

    private JsonNode verified() throws IOException {
        return zone().statemesh("bill", "verify", rpc(), "--from=2020-01-01", "--periods=1000", "-o", "json")
                .json();
    }

    private String rpc() throws IOException {
        return "--rpc="
                + Shell.json(zone().folder().resolve("chain.json")).path("rpc").asText();
    }

    private String key() {
        return "--key=" + zone().folder().resolve("account.key");
    }

    private String pods() {
        return zone().kubectl("get", "pods", "-o", "name").succeeded();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(5))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(assertion);
    }
}
