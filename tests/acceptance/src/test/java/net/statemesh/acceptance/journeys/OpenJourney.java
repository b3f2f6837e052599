// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.Companion;
import net.statemesh.acceptance.Wan;

/**
 * A stranger joins an open zone from behind a NAT, is promoted, serves a paying customer, claims, leaves, and gets the
 * bond back. The administrator only opens the zone beforehand.
 */
final class OpenJourney extends Journey implements Journey.WithFinish {
    private static final String SMALL_OFFER = "--cpu=250m --memory=384Mi";
    private static final BigInteger MESH = BigInteger.TEN.pow(18);
    private static final int BOND_MESH = 40;

    /** All machines of the zone share this host's cores, so a core counts for little. */
    private static final long CORE_SPEED = 20_000;

    private Wallet wallet;

    OpenJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() throws IOException, InterruptedException {
        wallet = Wallet.create(customer);
        setup.fund("wallet", "send", wallet.address(), "20");
        wallet.sign("wallet", "deposit", "20");
        eventually(() -> assertThat(balance("availableMicros")).isPositive());
        wallet.sign("bill", "link");
        deployPage("shop", "served by a stranger");
    }

    @Override
    void verify() {
        eventually(() -> assertThat(json(owner(), "node", "reputation").findValuesAsText("tier"))
                .hasSameSizeAs(setup.zone().nodes())
                .containsOnly("vouched"));
    }

    @Override
    public void finish() throws IOException, InterruptedException {
        open(CORE_SPEED, "1m");
        assertThat(owner().statemesh("zone", "close").exitCode()).isEqualTo(4);
        GuestOperator guest = GuestOperator.boot(setup, 1);
        try (Wan wan = new Wan(setup.zone())) {
            wan.connectBehindNat(guest.name(), guest.address());
            if (Files.exists(setup.zone().folder().resolve("nodes/validator-1"))) {
                contribute(guest, SMALL_OFFER);
            } else {
                try (Companion _ = forwardOwnChain(guest)) {
                    contribute(guest, SMALL_OFFER + " --rpc=http://127.0.0.1:8545");
                }
            }
        }
    }

    void open(long coreSpeed, String holdback) {
        setup.admin().ok("prices", "set", "--holdback", "time=" + holdback);
        setup.admin()
                .ok(
                        "zone",
                        "open",
                        GuestOperator.networkFile(setup).toString(),
                        "--bond=" + BOND_MESH,
                        "--max-per-subnet=9",
                        "--max-latency=2000",
                        "--challenge-interval=15s",
                        "--probation-challenges=2",
                        "--core-speed=" + coreSpeed);
        eventually(() -> owner().ok("projects", "trust", customer.name(), "measured"));
    }

    /** A zone's own chain has no public peers, so the operator needs an RPC endpoint. */
    private Companion forwardOwnChain(GuestOperator guest) {
        String prefix = "--net=/run/netns/sm-" + setup.file("zone.json").path("network") + "-";
        return Companion.process(
                owner().home().resolve("forwarder.log"),
                "nsenter",
                prefix + guest.name(),
                "socat",
                "TCP4-LISTEN:8545,bind=127.0.0.1,reuseaddr,fork",
                "EXEC:'nsenter " + prefix + Setup.CONTROL_MACHINE + " socat - TCP4:127.0.0.1:8545'");
    }

    private void contribute(GuestOperator guest, String options) throws IOException, InterruptedException {
        Customer cautious = customer.sibling("cautious").register();
        deployPage(cautious.actor(), "shop", "private", "--volume=data:/data:320Mi", "--no-wait");
        runOn(cautious.actor(), guest);
        runOn(owner(), guest);
        assertApplicantIsOutside(guest);
        BigInteger funds = meshOf(guest);
        BigInteger bond = MESH.multiply(BigInteger.valueOf(BOND_MESH));
        guest.join(options).succeeded();
        assertThat(meshOf(guest)).isLessThan(funds.subtract(bond));

        awaitReplicas(cautious.actor(), "shop", 1);
        new UnvouchedAccess(guest, cautious.name()).assertConfined();
        guest.awaitPromotion();
        awaitServedBy(guest);
        assertUntouched(cautious, guest);
        assertThat(owner().ok("apps", "explain", "shop")).contains("Reputation", "MeasuredLoad");
        guest.awaitEarnings("claimableMicros");
        assertThat(balance("spentMicros")).isPositive();
        assertThat(guest.rewardsWei()).isPositive();
        guest.run("statemesh node earnings --claim").succeeded();
        String token = json(owner(), "settlement", "status").findPath("token").asText();
        assertThat(wallet.tokens(setup.rpc(), token, guest.account())).isPositive();

        owner().kubectl("delete", "deployment", guest.name()).succeeded();
        BigInteger beforeLeaving = meshOf(guest);
        guest.run("statemesh node leave --yes").succeeded();
        assertThat(meshOf(guest)).isGreaterThan(beforeLeaving.add(bond));
        assertThat(setup.zone().nodes()).doesNotContain(guest.name());
        assertThat(json(owner(), "bill", "--from=2020-01-01")
                        .path("creditedMicros")
                        .asLong(-1))
                .as("the credit for an announced departure")
                .isZero();
        eventually(() -> owner().ok("bill", "verify", "--from=2020-01-01"));
    }

    private void assertApplicantIsOutside(GuestOperator guest) {
        String control = setup.addressOf(Setup.CONTROL_MACHINE);
        for (String path : List.of(":6443/api/v1/services", ":5000/v2/_catalog")) {
            assertThat(guest.run("curl -sk -m %d -o /dev/null -w '%%{http_code}' https://%s%s"
                                    .formatted(RESPONSE_SECONDS, control, path))
                            .out())
                    .as(path)
                    .isIn("401", "403");
        }
    }

    /** A project with default settings gets nothing on the node, even if its pod asks for that node. */
    private void assertUntouched(Customer cautious, GuestOperator guest) {
        assertThat(cautious.actor().kubectl("get", "pods", "-o", "json").json().findValuesAsText("nodeName"))
                .hasSize(1)
                .doesNotContain(guest.name());
        assertThat(podFor(cautious.actor(), guest).at("/status/phase").asText()).isEqualTo("Pending");
        assertThat(json(cautious.actor(), "volumes", "list").toString())
                .contains("node-")
                .doesNotContain(guest.name());
    }

    /** Creates a Deployment that only this node can run, with the image of the actor's application. */
    void runOn(Actor actor, GuestOperator guest) {
        String image = actor.kubectl("get", "application", "shop", "-o", "jsonpath={.spec.containers[0].image}")
                .succeeded();
        Path file = write("pinned.yaml", """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %1$s}
                spec:
                  selector: {matchLabels: {wants: %1$s}}
                  template:
                    metadata: {labels: {wants: %1$s}}
                    spec:
                      nodeSelector: {kubernetes.io/hostname: %1$s}
                      containers:
                        - {name: shop, image: "%2$s", resources: {requests: {cpu: 50m}, limits: {cpu: 100m, memory: 64Mi}}}
                """.formatted(guest.name(), image));
        actor.kubectl("apply", "-f", file.toString()).succeeded();
    }

    /** Requests the page from the customer's pod on this node, and returns the pod's address. */
    String awaitServedBy(GuestOperator guest) {
        eventually(() -> {
            JsonNode pod = podFor(owner(), guest);
            assertThat(pod.at("/status/phase").asText())
                    .as("%s", pod.path("status"))
                    .isEqualTo("Running");
        });
        String address = podFor(owner(), guest).at("/status/podIP").asText();
        eventually(() -> assertThat(
                        exec(owner(), "shop", "busybox timeout 20 busybox wget -qO- http://" + address + ":8080")
                                .succeeded())
                .isEqualTo("served by a stranger"));
        return address;
    }

    private static JsonNode podFor(Actor actor, GuestOperator guest) {
        return actor.kubectl("get", "pods", "-l", "wants=" + guest.name(), "-o", "json")
                .json()
                .at("/items/0");
    }

    private long balance(String field) {
        return json(owner(), "wallet", "balance", wallet.address()).path(field).asLong();
    }

    private BigInteger meshOf(GuestOperator guest) throws IOException, InterruptedException {
        return new BigInteger(wallet.cast(setup.rpc(), "balance", guest.account()));
    }
}
