// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import net.statemesh.acceptance.Shell;

/**
 * A customer bridges money in and runs one application in both zones. In the end, the operators and the customer have bridged out exactly
 * what came in. Nobody else may have used the network before.
 */
final class MoneyRoundTrip extends NetworkJourney {
    private static final long BRIDGED_MICROS = 2 * DEPOSIT_MICROS;

    private final JsonNode route = setup.file("bridge/route.json");
    private final String foreignRpc =
            "http://127.0.0.1:" + setup.file("bridge/dev.json").path("rpcPort").asInt();
    private String host;

    MoneyRoundTrip(Customer customer) throws IOException, InterruptedException {
        super(customer);
    }

    @Override
    void perform() {
        step("The customer bridges money in.");
        setup.fund("chain", "send", wallet.address(), "1", "--rpc", foreignRpc);
        setup.fund("bridge", "deposit", dollars(BRIDGED_MICROS));
        setup.fund("bridge", "withdraw", dollars(BRIDGED_MICROS), "--to", wallet.address());
        wallet.sign(bridge("deposit", BRIDGED_MICROS));
        logins.forEach(this::pay);

        step("The customer deploys into both zones.");
        Shell traveller = new Shell().with("HOME", owner().home().toString()).with("ETH_RPC_URL", rpc);
        for (Customer login : logins) {
            traveller
                    .run(
                            "sh",
                            "-c",
                            "\"$0\" login <\"$1\"",
                            owner().program(),
                            login.actor().home() + "/credentials")
                    .succeeded();
        }
        eventually(() -> assertThat(setup.admin().ok("regions", "list")).containsPattern("local +live +2/2"));
        Path site = write(APPLICATION + "/index.html", APPLICATION).getParent();
        host = URI.create(traveller
                        .run(
                                owner().program(),
                                "deploy",
                                APPLICATION,
                                "--path=" + site,
                                "--region=local",
                                "--failover",
                                "--replicas=2",
                                "--cpu=250m",
                                Shell.LONG_TIMEOUT)
                        .succeeded()
                        .strip())
                .getHost();
    }

    @Override
    void verify() {
        step("Both zones serve " + host + ", and call each other.");
        for (Customer login : logins) {
            String url = "https://" + host + ":"
                    + Shell.json(login.zoneFolder().resolve("zone.json")).path("httpsPort");
            eventually(
                    () -> assertThat(login.actor().curl(url, "--fail-with-body").succeeded())
                            .isEqualTo(APPLICATION));
        }
        awaitCallsAcross();
        logins.forEach(login -> awaitSettledCharges(login, 0));
    }

    @Override
    public void finish() throws IOException, InterruptedException {
        step("The customer leaves, and the operators claim and bridge out.");
        logins.forEach(login ->
                login.actor().kubectl("delete", "application", APPLICATION).succeeded());
        logins.forEach(login -> eventually(() -> assertThat(
                        login.actor().kubectl("get", "pods", "-o", "name").succeeded())
                .isEmpty()));
        // The nodes' last records can arrive a period late, and are then charged as an adjustment.
        long end = Instant.now().plusSeconds(60).getEpochSecond();
        long earned = 0;
        for (Customer login : logins) {
            eventually(() -> assertThat(Instant.parse(json(login.actor(), "bill")
                                    .findPath("closedUntil")
                                    .asText())
                            .getEpochSecond())
                    .isGreaterThan(end));
            long spent = awaitSettledCharges(login, 0);
            awaitVerifiedBill(login, spent);
            walletAt(login).sign("wallet", "withdraw", dollars(DEPOSIT_MICROS - spent), "--rpc=" + rpc);
            assertThat(payOperators(login))
                    .as("what the operators have on the other chain")
                    .isEqualTo(spent);
            earned += spent;
        }
        long rest = BRIDGED_MICROS - earned;
        eventually(() -> assertThat(homeTokens(wallet.address())).isEqualTo(rest));
        wallet.sign(bridge("withdraw", rest));

        assertThat(foreignTokens(wallet.address())).isEqualTo(rest);
        assertThat(foreignTokens(route.at("/foreign/gateway").asText()))
                .as("what is left in the vault")
                .isZero();
        step("The operators have " + earned + " micro-dollars, and the customer " + rest + ".");
    }

    private long payOperators(Customer login) throws IOException, InterruptedException {
        long paid = 0;
        for (String node : List.of("node-1", "node-2")) {
            String key = login.zoneFolder()
                    .resolve("nodes/" + node + "/etc/statemesh/operator.key")
                    .toString();
            String operator = setup.admin().ok("chain", "keys", "show", key).strip();
            login.admin().on(node, "statemesh node earnings --claim").succeeded();
            long earned = homeTokens(operator);
            if (earned > 0) {
                owner().ok(words(List.of(bridge("withdraw", earned)), "--key=" + key));
            }
            paid += foreignTokens(operator);
        }
        return paid;
    }

    private long homeTokens(String account) throws IOException, InterruptedException {
        return wallet.tokens(rpc, route.at("/home/token").asText(), account);
    }

    private long foreignTokens(String account) throws IOException, InterruptedException {
        return wallet.tokens(foreignRpc, route.at("/foreign/token").asText(), account);
    }

    private String[] bridge(String direction, long micros) {
        return new String[] {
            "bridge",
            direction,
            dollars(micros),
            "--route=" + setup.zone().folder().resolve("bridge/route.json"),
            "--rpc=" + rpc,
            "--foreign-rpc=" + foreignRpc
        };
    }
}
