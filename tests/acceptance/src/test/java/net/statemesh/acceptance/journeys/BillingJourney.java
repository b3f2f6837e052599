// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.acceptance.Shell;

/** The owner pays for an application from a wallet and verifies the bill, and the operator of its node claims the earnings. */
final class BillingJourney extends Journey implements Journey.WithFinish {
    private static final long DEPOSIT_MICROS = 20_000_000;

    /** This pays for one replica for many billing periods, but not for a thousand replicas for one. */
    private static final long HEADROOM_MICROS = 2_500;

    private Wallet wallet;
    private long spentMicros;

    BillingJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() throws IOException, InterruptedException {
        wallet = Wallet.create(customer);
        setup.fund("wallet", "send", wallet.address(), "25");
        wallet.sign("wallet", "deposit", "20");
        eventually(() -> assertThat(balance().path("availableMicros").asLong()).isEqualTo(DEPOSIT_MICROS));
        assertThat(wallet.sign("bill", "link")).doesNotContain("the zone pays");

        deployPage("paid", "paid for", "--cpu=250m");
    }

    /** The ledger accounts for every micro-dollar of the deposit, and forgets no charge. */
    @Override
    void verify() {
        eventually(this::balance);
        JsonNode balance = balance();
        long spent = balance.path("spentMicros").asLong();
        assertThat(spent).isGreaterThanOrEqualTo(spentMicros);
        assertThat(balance.path("availableMicros").asLong()
                        + balance.path("heldMicros").asLong()
                        + spent)
                .as("%s", balance)
                .isEqualTo(DEPOSIT_MICROS);
        spentMicros = spent;
    }

    @Override
    public void finish() throws IOException, InterruptedException {
        eventually(() -> assertThat(json(owner(), "bill", "verify", "--from=2020-01-01")
                        .at("/wallets/0/verifiedMicros")
                        .asLong())
                .isPositive());
        assertThat(owner().ok("bill", "--from=2020-01-01", "-o", "csv")).containsPattern("\"paid\",\"[\\w-]+\",cpu");
        verify();
        assertSpendLimitRefusesReplicas();
        assertThat(wallet.sign("wallet", "statement", "--from=2020-01-01"))
                .contains("PAID", "It is linked to the project");

        String operator = currentOperator();
        String token = json(owner(), "settlement", "status").findPath("token").asText();
        long held = wallet.tokens(setup.rpc(), token, operator);
        long claimed = earnings(operator).path("claimedMicros").asLong();
        eventually(() ->
                assertThat(earnings(operator).path("claimableMicros").asLong()).isPositive());

        owner().ok("wallet", "claim", operator);

        assertThat(wallet.tokens(setup.rpc(), token, operator) - held)
                .isPositive()
                .isEqualTo(earnings(operator).path("claimedMicros").asLong() - claimed);

        assertThat(wallet.sign("bill", "unlink")).contains("no longer pays");
        wallet.sign("bill", "link");

        if (json(owner(), "settlement", "status").path("version").asInt() == 1) {
            migrate();
        }
        assertWalletLimitBinds();
        assertWatchersFindNothing();
        long tokens = wallet.tokens(setup.rpc(), token, wallet.address());
        wallet.sign("wallet", "withdraw", "1.25");
        eventually(() -> assertThat(balance().path("tokenMicros").asLong()).isEqualTo(tokens + 1_250_000));
    }

    /** Only a zone that an earlier release has created has a first-version pot. */
    private void migrate() {
        assertThat(wallet.statemesh("wallet", "deposit", "1").err()).contains("SM-PAY-008");
        setup.fund("settlement", "migrate", "--rpc=" + setup.rpc());
        eventually(() -> assertThat(balance().path("formerMicros").asLong()).isPositive());

        long moved = Shell.json(wallet.sign("wallet", "move", "-o", "json"))
                .path("amountMicros")
                .asLong();

        assertThat(moved).isBetween(DEPOSIT_MICROS / 2, DEPOSIT_MICROS);
        eventually(
                () -> assertThat(balance().path("chainBalanceMicros").asLong()).isEqualTo(moved));
        assertThat(json(owner(), "bill").at("/account/state").asText()).isIn("Funded", "FundsLow");
        owner().ok("bill", "verify", "--from=2020-01-01");

        if (Files.exists(setup.zone().folder().resolve("bridge/route.json"))) {
            // The minter of this route can credit only the former pot.
            setup.fund("bridge", "deposit", "3", "--billing");
            assertThat(json(setup.admin(), "wallet", "balance")
                            .path("chainBalanceMicros")
                            .asLong())
                    .isEqualTo(3_000_000);
        }
    }

    private void assertWalletLimitBinds() throws IOException, InterruptedException {
        wallet.sign("wallet", "limit", "0.5");
        JsonNode pot = json(owner(), "settlement", "status").path("pot");
        String allowance = wallet.cast(
                setup.rpc(),
                "call",
                pot.path("payments").asText(),
                "allowanceOf(bytes32,address)",
                pot.path("zone").asText(),
                wallet.address());

        assertThat(balance().path("hourlyLimitMicros").asLong()).isEqualTo(500_000);
        assertThat(Long.decode(allowance)).as("what the zone could take now").isLessThan(DEPOSIT_MICROS / 10);
    }

    /** The owner's watcher verifies the newest root, and the nodes have kept leaves without being asked to. */
    private void assertWatchersFindNothing() {
        Shell.Result watch = wallet.statemesh("settlement", "watch", "--once", "--no-dispute", "-o", "json");
        assertThat(watch.out()).as(watch.err()).contains("alerts");
        // A watcher that has just started cannot verify the adjustment of an earlier period.
        assertThat(Shell.json(watch.out()).findValuesAsText("reason"))
                .as(watch.err())
                .isSubsetOf("UNVERIFIED_CHARGE");
        String node = awaitReplicas(owner(), "paid", 1)
                .getFirst()
                .at("/spec/nodeName")
                .asText();
        Path copies = setup.zone()
                .folder()
                .resolve("nodes/" + node + (setup.engine() == Engine.KUBERNETES ? "/var/lib/statemesh" : "")
                        + "/tower/settlement");
        eventually(() -> {
            assertThat(copies).isDirectoryRecursivelyContaining("glob:**/leaves/0x*.json");
        });
    }

    private void assertSpendLimitRefusesReplicas() {
        String limit = BigDecimal.valueOf(spentMicros + HEADROOM_MICROS, 6).toPlainString();
        owner().ok("bill", "limit", limit);
        assertThat(owner().statemesh("apps", "scale", "paid", "1000").err()).contains("SM-BILLING-010");
        assertThat(owner().kubectl("get", "application", "paid", "-o", "jsonpath={.spec.replicas}")
                        .succeeded())
                .isEqualTo("1");
        owner().ok("bill", "limit", "none");
    }

    private JsonNode balance() {
        return json(owner(), "wallet", "balance", wallet.address());
    }

    /** Another journey may have removed the replica's first node and claimed all of its earnings. */
    private String currentOperator() {
        String node = awaitReplicas(owner(), "paid", 1)
                .getFirst()
                .at("/spec/nodeName")
                .asText();
        return json(setup.admin(), "node", "status", node).path("owner").asText();
    }

    private JsonNode earnings(String operator) {
        return json(setup.admin(), "wallet", "balance", operator).path("earnings");
    }
}
