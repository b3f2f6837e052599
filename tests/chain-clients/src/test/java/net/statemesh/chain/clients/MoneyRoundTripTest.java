// SPDX-License-Identifier: Apache-2.0
package net.statemesh.chain.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import net.statemesh.bridge.relay.HttpAttesters;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Deployment;
import net.statemesh.bridge.route.Route;
import net.statemesh.bridge.route.Sending;
import net.statemesh.bridge.service.DevCommittee;
import net.statemesh.client.ChainClient;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.contract.SignedCalls;
import net.statemesh.payments.contract.Terms;
import net.statemesh.payments.contract.Token;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.settle.MemoryLedger;
import net.statemesh.payments.settle.Settlement;
import net.statemesh.payments.tree.Leaves;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Money enters from anvil, is settled on a real chain node, is claimed with viem, and leaves again. */
@Tag("acceptance")
class MoneyRoundTripTest {
    private static final long DOLLAR = 1_000_000;
    private static final long CHARGE = 1_234_567;
    private static final long MAX_WITHDRAWAL_GAS = 150_000;
    private static final SigningKey CUSTOMER = Account.VIEM.signing();
    private static final SigningKey SETTLER = Account.FORGE.signing();
    /** It has no gas on either chain. */
    private static final SigningKey OPERATOR = SigningKey.of(Word.of(77));

    private final MemoryLedger ledger = new MemoryLedger();

    @TempDir
    Path folder;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void everyUnitIsAccountedFor() throws Exception {
        try (DevNode node = new DevNode(0);
                AnvilProgram anvil = new AnvilProgram(31_337)) {
            String homeUrl = "http://127.0.0.1:" + node.port();
            String foreignUrl = "http://127.0.0.1:" + anvil.port();
            Transactor home = Transactor.shared(Chain.at(homeUrl), Account.CAST.signing());
            Transactor foreign = Transactor.shared(Chain.at(foreignUrl), Account.CAST.signing());
            DevCommittee committee = new DevCommittee(folder, FreePorts.several(DevCommittee.SIZE));
            Address token = foreign.deploy(Token.creation("Test", "TEST", CUSTOMER.address(), 10 * DOLLAR), Word.ZERO);
            Route route = new Deployment(home, foreign, token, committee.policy(), System.out::println)
                    .withNewStablecoin("TEST");
            Path routeFile = folder.resolve("route.json");
            Json.write(routeFile, route);
            committee.fund(home);
            committee.fund(foreign);
            Pot pot = PaymentsContract.open(
                    home,
                    route.payments(),
                    "zone",
                    SETTLER.address(),
                    1_000_000 * DOLLAR,
                    new Terms(home.address(), 1, 86_400, DOLLAR));
            Bridge bridge = new Bridge(route, home.chain(), foreign.chain());

            try (Parts _ = committee.start(routeFile, homeUrl, foreignUrl)) {
                enter(bridge, pot);
            }
            settleAndClaim(homeUrl, new PaymentsContract(home.chain(), pot));
            try (Parts _ = committee.start(routeFile, homeUrl, foreignUrl)) {
                leave(bridge);
            }

            Token abroad = bridge.vault().token();
            assertThat(abroad.balance(OPERATOR.address())).isEqualTo(CHARGE);
            assertThat(abroad.balance(CUSTOMER.address())).isEqualTo(10 * DOLLAR - CHARGE);
            assertThat(bridge.minter().token().contract().view("totalSupply").asLong())
                    .isZero();
        }
    }

    private static void enter(Bridge bridge, Pot pot) throws InterruptedException {
        List<Word> destinations = List.of(pot.zone(), Word.ZERO, pot.zone());
        for (int i = 0; i < destinations.size(); i++) {
            long id = i;
            // The pot is of the first version, which only the clients of earlier releases credit.
            Transactor customer = Transactor.shared(bridge.foreign(), CUSTOMER);
            bridge.vault().token().allow(customer, bridge.route().foreign().gateway(), BigInteger.valueOf(2 * DOLLAR));
            customer.send(bridge.vault()
                    .contract()
                    .call("deposit", pot.chainId(), CUSTOMER.address(), 2 * DOLLAR, destinations.get(i)));
            assertThat(bridge.vault().finalized().sentCount()).isEqualTo(id);
            bridge.foreign().request("anvil_mine", 64);
            long start = System.nanoTime();
            await(() -> bridge.minter().nextIncomplete(0) > id);
            System.out.println("finality-to-mint "
                    + Duration.ofNanos(System.nanoTime() - start).toMillis() + " ms");
        }
    }

    private void settleAndClaim(String url, PaymentsContract payments) throws IOException, InterruptedException {
        MoneyScript viem = MoneyScript.install(folder, "payments.mjs");
        viem.run(url, Map.of("pot", payments.pot()));
        Leaves leaves;
        try (Settlement zone = Settlement.start(url, payments.pot(), SETTLER, ledger)) {
            await(() -> ledger.available(CUSTOMER.address()) == 6 * DOLLAR);
            ledger.charge(CUSTOMER.address(), OPERATOR.address(), CHARGE);
            Call request = new SignedCalls(payments, CUSTOMER).requestWithdrawal(6 * DOLLAR);
            assertThat(zone.handle(
                                    "POST",
                                    "/relay",
                                    Json.tree(Map.of("input", request.input())).toString())
                            .status())
                    .isEqualTo(200);
            await(() -> ledger.available(CUSTOMER.address()) == 0);
            ledger.closePeriod(Instant.now().getEpochSecond());
            await(() -> payments.account(CUSTOMER.address()).withdrawnMicros() > 0);
            leaves = Leaves.parse(zone.handle("GET", "/leaves", "").json());
        }
        assertThat(viem.run(url, leaves))
                .isEqualTo(payments.lastFinal().orElseThrow().root().toString());
    }

    private static void leave(Bridge bridge) throws InterruptedException {
        try (HttpAttesters attesters = new HttpAttesters(bridge.route())) {
            for (SigningKey wallet : List.of(OPERATOR, CUSTOMER)) {
                long id = bridge.minter().sentCount();
                Call withdrawal = new Sending(bridge, wallet)
                        .withdrawal(
                                wallet.address(),
                                bridge.minter()
                                        .token()
                                        .balance(wallet.address())
                                        .longValueExact(),
                                Word.ZERO);
                assertThat(attesters.sponsor(bridge.route().policy().attesters().getFirst(), withdrawal))
                        .isPresent();
                await(() -> bridge.vault().nextIncomplete(0) > id);
                long gas = ChainClient.number(bridge.foreign()
                                .request("eth_getBlockByNumber", "latest", false)
                                .path("gasUsed"))
                        .longValue();
                System.out.println("withdrawal " + gas + " gas");
                assertThat(gas).isBetween(21_000L, MAX_WITHDRAWAL_GAS);
            }
        }
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }
}
