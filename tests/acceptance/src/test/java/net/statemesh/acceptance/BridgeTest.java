// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Sending;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Dollars enter from anvil, pay for an application in a real zone, and leave again. The customer never has MESH. */
@Tag("acceptance")
class BridgeTest extends ZoneSubjects<EmbeddedZone> {
    private static final long DOLLAR = 1_000_000;
    private static final int TOP_UPS = 10;
    private static final long DEPOSITED = (5 + TOP_UPS) * DOLLAR;

    private AnvilBridge anvil;
    private Bridge bridge;
    private PaymentsContract payments;

    private record Wallet(Path file) {
        Address address() {
            return KeyFile.address(file);
        }

        String key() {
            return "--key=" + file;
        }
    }

    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith("--billing", "--billing-period=15s", "--nodes=1", "--bare");
    }

    @Test
    void everyUnitIsAccountedFor() throws Exception {
        Wallet customer = new Wallet(zone().home().resolve("customer.key"));
        Wallet operator = new Wallet(zone().folder().resolve("nodes/node-1/tower/operator.key"));
        KeyFile.readOrMake(customer.file());
        try (AnvilBridge started = new AnvilBridge(zone())) {
            anvil = started;
            Pot pot = Pot.parse(
                    run(zone().admin(), "settlement", "status").path("pot").toString());
            bridge = anvil.start(customer.address(), pot.payments().toString());
            payments = new PaymentsContract(bridge.home(), pot);
            BigInteger initial = abroad(customer.address());

            runPaidApplication(customer);
            run(zone().owner(), "wallet", "withdraw", "all", customer.key());
            long refund =
                    slowly().until(() -> payments.account(customer.address()).withdrawnMicros(), paid -> paid > 0);
            // The withdrawal is paid as soon as the last root is posted, but earnings wait until that root is final.
            slowly().until(() -> payments.pending().isEmpty());
            long earned = run(zone().admin(), "node", "earnings", "node-1", "--claim")
                    .findPath("claimedMicros")
                    .asLong();
            long billed = run(zone().owner(), "bill", "verify", "--from=2020-01-01", "--periods=1000")
                    .path("chargeMicros")
                    .asLong();
            JsonNode balance = balance(customer);
            // The amount that was held for the application is released after the withdrawal was requested.
            long left = balance.path("availableMicros").asLong()
                    + balance.path("heldMicros").asLong();
            System.out.printf("deposited %d, refund %d, earned %d, left %d%n", DEPOSITED, refund, earned, left);
            withdraw(operator, earned);
            withdraw(customer, refund);

            // A local zone has no network fee.
            assertThat(earned).isPositive().isEqualTo(billed);
            assertThat(refund + billed + left).isEqualTo(DEPOSITED);
            assertThat(abroad(operator.address())).isEqualTo(units(earned));
            assertThat(abroad(customer.address())).isEqualTo(initial.subtract(units(billed + left)));
            assertThat(bridge.home().balanceWei(customer.address())).isZero();
            assertLockedAndMinted(left);
        }
    }

    private void runPaidApplication(Wallet customer) throws IOException {
        transfer("deposit", "5", "--billing", customer.key());
        slowly().until(() -> balance(customer).path("availableMicros").asLong() == 5 * DOLLAR);
        zone().owner().ok("bill", "link", customer.key());
        // A node earns for its operator once its tower is registered.
        slowly().untilAsserted(() -> run(zone().admin(), "node", "earnings", "node-1"));
        Path site = Files.createDirectory(zone().home().resolve("site"));
        Files.writeString(site.resolve("index.html"), "paid for");
        zone().owner().ok("deploy", "site", "--path", site.toString(), "--cpu=500m", "--replicas=1");
        assertThat(zone().curl(zone().url("site")).succeeded()).isEqualTo("paid for");
        for (int id = 1; id <= TOP_UPS; id++) {
            topUp(customer, id);
        }
        assertLockedAndMinted(DEPOSITED);
        slowly().until(() -> balance(customer).path("spentMicros").asLong() > 0);
        zone().owner().ok("apps", "delete", "site", "--yes");
        slowly().until(() ->
                zone().kubectl("get", "pods", "-o", "name").succeeded().isEmpty());
    }

    /** Prints the latency for docs/figures.md. */
    private void topUp(Wallet customer, long id) {
        new Sending(bridge, KeyFile.read(customer.file()))
                .deposit(customer.address(), DOLLAR, payments.pot().zone());
        long finalized = nanosWhen(() -> bridge.vault().finalized().sentCount() > id);
        long minted = nanosWhen(() -> bridge.minter().nextIncomplete(0) > id);
        System.out.println(
                "finality-to-mint " + Duration.ofNanos(minted - finalized).toMillis() + " ms");
    }

    private void assertLockedAndMinted(long micros) {
        JsonNode status = run(zone().owner(), "bridge", "status", anvil.routeOption());
        assertThat(abroad(bridge.route().foreign().gateway())).isEqualTo(units(micros));
        assertThat(status.path("mintedMicros").asLong()).isEqualTo(micros);
        assertThat(status.findValuesAsText("backed")).containsExactly("true", "true");
        assertThat(status.findValuesAsText("paused")).containsExactly("false", "false");
        zone().curl(anvil.watcherUrl() + "/readyz", "--fail-with-body").succeeded();
    }

    private void withdraw(Wallet wallet, long micros) {
        transfer("withdraw", BigDecimal.valueOf(micros, 6).toPlainString(), wallet.key());
    }

    private void transfer(String... arguments) {
        List<String> all = new ArrayList<>(List.of("bridge", anvil.routeOption(), "--wait-minutes=3"));
        all.addAll(1, List.of(arguments));
        assertThat(run(zone().owner(), all.toArray(String[]::new)).path("stage").asText())
                .isEqualTo("complete");
    }

    private JsonNode balance(Wallet wallet) {
        return run(zone().admin(), "wallet", "balance", wallet.key());
    }

    private JsonNode run(Actor actor, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Shell.statemesh(), "-o", "json"));
        command.addAll(1, List.of(arguments));
        return anvil.shell(actor).run(command).json();
    }

    private BigInteger abroad(Address account) {
        return bridge.vault().token().balance(account);
    }

    private static BigInteger units(long micros) {
        return BigInteger.valueOf(micros).multiply(BigInteger.TEN.pow(12));
    }

    private static long nanosWhen(Callable<Boolean> condition) {
        slowly().pollInterval(Duration.ofMillis(50)).until(condition);
        return System.nanoTime();
    }

    private static ConditionFactory slowly() {
        return await().atMost(Duration.ofMinutes(5)).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(3));
    }
}
