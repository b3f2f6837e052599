// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two zones of {@code up --zones 2}, with towers, billing and a bridge. Each test builds on the earlier ones. */
@Tag("acceptance")
@Timeout(900)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RegionTest {
    private static final String PAGE = "regional page";
    private static final long DOLLAR = 1_000_000;

    private PlayedInternet internet;
    private EmbeddedZone zone;
    private Actor first;
    private Actor second;
    private String site;
    private String root;
    private String host;
    private int secondPort;

    @BeforeAll
    @Timeout(900)
    void start(@TempDir Path folder) throws IOException {
        internet = new PlayedInternet(folder);
        zone = new EmbeddedZone();
        root = internet.startAuthority(zone.httpPort());
        JsonNode started = zone.up(Stream.concat(
                        Stream.of("--zones=2", "--bare", "--billing", "--bridge"),
                        Stream.of(internet.options()).filter(option -> !option.equals("--no-elections")))
                .toArray(String[]::new));
        zone.addOwner();
        first = zone.admin();
        second = new Actor(
                zone.home(), Path.of(started.at("/zones/1/kubeconfig").asText()).getParent());
        secondPort = started.at("/zones/1/httpsPort").asInt();
        site = ZoneSubject.site(folder.resolve("site"), PAGE);
    }

    @AfterAll
    void stop() {
        try (PlayedInternet _ = internet) {
            zone.close();
        }
    }

    @Test
    @Order(1)
    void onlyZonesThatReportAreLive() {
        second.ok("regions", "apply", "-f", "../../examples/regions.yaml");

        ZoneSubject.await()
                .untilAsserted(() -> assertThat(first.ok("regions", "info", "local"))
                        .containsPattern("local-1 +live +yes +1/1")
                        .containsPattern("local-2 +live +yes +1/1"));
        assertThat(second.ok("regions", "list"))
                .containsPattern("local +live +2/2")
                .containsPattern("europe +offline +0/2")
                .containsPattern("india +planned");
    }

    @Test
    @Order(2)
    void oneWalletPaysInBothZones() {
        String file = zone.home().resolve("wallet.key").toString();
        String wallet = first.ok("chain", "keys", "new", file, "--unencrypted").strip();
        first.ok("wallet", "send", wallet, "50");

        Map<Actor, Integer> dollars = Map.of(first, 20, second, 25);
        dollars.forEach((actor, amount) -> actor.ok("wallet", "deposit", amount.toString(), "--key", file));

        dollars.forEach((actor, amount) -> {
            ZoneSubject.await().untilAsserted(() -> {
                JsonNode balance = actor.statemesh("wallet", "balance", wallet, "-o", "json")
                        .json();
                assertThat(balance.path("availableMicros").asLong()).isEqualTo(amount * DOLLAR);
                assertThat(balance.path("tokenMicros").asLong()).isEqualTo(5 * DOLLAR);
            });
            assertThat(actor.ok("bill", "link", "--key", file)).doesNotContain("the zone pays");
        });
        first.ok("bridge", "deposit", "3", "--billing");
    }

    @Test
    @Order(3)
    void aDeployChoosesZonesAndSaysWhy() {
        assertThat(first.statemesh("deploy", "web", "--path", site, "--region", "local", "--cpu", "999")
                        .err())
                .contains("SM-REGION-004", "Zone local-2 is not chosen: only 0 of 1 replicas fit");

        Shell.Result deployed = first.statemesh(
                "deploy", "web", "--path", site, "--region", "local", "--failover", "--cpu", "500m", "--no-wait");
        host = URI.create(deployed.succeeded().strip()).getHost();

        assertThat(deployed.err())
                .contains("Zone local-1 is chosen", "Zone local-2 is chosen", "failover works only after");
        ZoneSubject.await()
                .untilAsserted(() -> assertThat(first.ok("apps", "list", "--all-zones"))
                        .containsPattern("local-1 .* 1/1")
                        .containsPattern("local-2 .* 1/1"));
    }

    @Test
    @Order(4)
    void applicationsCallEachOtherOnceAdministratorsAndProjectsAllowIt() {
        assertThat(zone.statemesh("peers", "allow", "local-2").exitCode()).isEqualTo(4);
        first.ok("peers", "allow", "local-2");
        first.ok("peers", "allow", "local-1", "--zone", "local-2");
        zone.owner().ok("peers", "allow", "local-2/default");
        ZoneSubject.await()
                .untilAsserted(() ->
                        assertThat(zone.owner().ok("peers", "list")).contains("it has not allowed local-1/default"));

        second.ok("peers", "allow", "local-1/default");
        for (Actor actor : List.of(first, second)) {
            ZoneSubject.await()
                    .untilAsserted(() -> assertThat(actor.ok("peers", "list")).containsPattern("/default +connected"));
        }

        ZoneSubject.await()
                .untilAsserted(() ->
                        assertThat(inPod(first, call("local-2")).succeeded()).isEqualTo(PAGE));
        ZoneSubject.await()
                .untilAsserted(() ->
                        assertThat(inPod(second, call("local-1")).succeeded()).isEqualTo(PAGE));
    }

    @Test
    @Order(5)
    void noCallFailsWhileTheRegionServiceTheChainAndAMasterAreKilled() {
        Map<Actor, String> callers = Map.of(first, "local-2", second, "local-1");
        callers.forEach((actor, other) -> inPod(
                        actor,
                        "(while [ ! -e /dev/shm/stop ]; do " + call(other)
                                + "; echo; sleep 0.2; done) >/dev/shm/calls 2>&1 </dev/null &")
                .succeeded());

        Stream.of("region", "validator-1", "master").forEach(zone::kill);
        ZoneSubject.await()
                .atMost(ZoneSubject.LIMIT.multipliedBy(3))
                .untilAsserted(
                        () -> assertThat(second.ok("regions", "info", "local")).containsPattern("local-1 +live +yes"));

        callers.keySet()
                .forEach(actor -> assertThat(inPod(actor, "echo >/dev/shm/stop; cat /dev/shm/calls")
                                .succeeded()
                                .lines())
                        .hasSizeGreaterThan(3)
                        .containsOnly(PAGE));
    }

    @Test
    @Order(6)
    void aRevocationRemovesTheNames() {
        second.ok("peers", "revoke", "local-1/default");

        ZoneSubject.await()
                .untilAsserted(() -> assertThat(first.kubectl(
                                        "get",
                                        "services,endpointslices",
                                        "-A",
                                        "-l",
                                        "statemesh.net/peer-zone",
                                        "-o",
                                        "name")
                                .succeeded())
                        .isEmpty());
    }

    /** The CA asks only the first zone's name server, which must also publish the second zone's challenge. */
    @Test
    @Order(7)
    void theRegionalNameGetsAPublicCertificate() {
        awaitPage(secondPort, second.folder() + "/ca.crt");

        first.ok("peers", "allow", "local-2", "--share-domain");
        assertThat(first.ok("peers", "list")).containsPattern("local-2 +connected +shared");
        second.kubectl(
                        "create",
                        "secret",
                        "generic",
                        "-n",
                        "statemesh-system",
                        "acme-bindings",
                        "--from-literal=127.0.0.1=zone " + PlayedInternet.ACCOUNT_KEY)
                .succeeded();

        awaitPage(secondPort, root);
    }

    @Test
    @Order(8)
    void aDeployGoesOnlyToTheNamedZone() {
        assertThat(first.statemesh("deploy", "solo", "--path", site, "--zone", "local-3")
                        .err())
                .contains("SM-REGION-001");

        assertThat(first.ok("deploy", "solo", "--path", site, "--zone", "local-2"))
                .contains(".local-2.");

        assertThat(first.ok("apps", "list", "--all-zones", "-o", "name").lines())
                .containsExactly("local-1/web", "local-2/solo", "local-2/web");
        assertThat(second.ok("apps", "list")).containsPattern("solo .* 1/1");
    }

    @Test
    @Order(9)
    void eachZoneBillsItsTrafficInTheClassRegion() {
        for (Actor actor : List.of(first, second)) {
            JsonNode counted =
                    actor.statemesh("apps", "usage", "web", "-o", "json").json().findPath("networkBytes");
            assertThat(counted.at("/region/sent").asLong()).isPositive();
            assertThat(counted.at("/region/received").asLong()).isPositive();
            assertThat(counted.at("/internet/sent").asLong(-1)).isZero();
            afterAPeriod()
                    .untilAsserted(
                            () -> assertThat(actor.ok("bill", "-o", "csv")).contains("\"web\",\"node-1\",region"));
            afterAPeriod()
                    .untilAsserted(() -> assertThat(actor.statemesh("bill", "verify", "-o", "json")
                                    .json()
                                    .at("/wallets/0/verifiedMicros")
                                    .asLong())
                            .isPositive());
        }
    }

    @Test
    @Order(10)
    void oneChainElectsTheNodesOfBothZones() {
        for (Actor actor : List.of(first, second)) {
            afterAPeriod()
                    .untilAsserted(() ->
                            assertThat(actor.statemesh("towers").err()).containsPattern(" 1 of \\d+ nodes elected"));
        }
    }

    @Test
    @Order(11)
    void dnsAndRoutersFollowTheHealthyZone() {
        String ownRouter = "10." + zone.names().substring("sm-".length()) + ".0.1";
        String authority = zone.folder() + "/ca.crt";
        first.ok("apps", "stop", "web");
        ZoneSubject.await()
                .untilAsserted(() -> assertThat(resolved()).hasSize(1).doesNotContain(ownRouter));
        awaitPage(zone.httpsPort(), authority);

        first.ok("apps", "start", "web", "--no-wait");
        ZoneSubject.await().untilAsserted(() -> assertThat(resolved()).hasSize(2));
        second.ok("down", "--grace", "0");

        ZoneSubject.await().untilAsserted(() -> assertThat(resolved()).containsExactly(ownRouter));
        awaitPage(zone.httpsPort(), authority);
        Shell.Result listed = first.statemesh("apps", "list", "--all-zones");
        assertThat(listed.out()).contains("local-1");
        assertThat(listed.err()).contains("SM-REGION-006", "local-2");
        assertThat(first.statemesh("deploy", "web", "--region", "local", "--failover")
                        .err())
                .contains("fails over to zone local-2");
    }

    /** Billing periods and epochs last a minute. */
    private static ConditionFactory afterAPeriod() {
        return ZoneSubject.await()
                .atMost(Duration.ofMinutes(4))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(5));
    }

    private List<String> resolved() {
        return internet.resolve(host, "A")
                .lines()
                .filter(line -> line.startsWith("10."))
                .toList();
    }

    private void awaitPage(int port, String authority) {
        String address = host + ":" + port;
        ZoneSubject.await()
                .untilAsserted(() -> assertThat(zone.curl(
                                        "https://" + address,
                                        "--cacert",
                                        authority,
                                        "--resolve",
                                        address + ":127.0.0.1")
                                .succeeded())
                        .isEqualTo(PAGE));
    }

    private static String call(String zone) {
        return "wget -q -O - http://web.default.svc." + zone + ":8080";
    }

    private static Shell.Result inPod(Actor actor, String script) {
        return actor.statemesh("apps", "exec", "web", "--", "sh", "-c", script);
    }
}
