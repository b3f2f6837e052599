// SPDX-License-Identifier: Apache-2.0
package net.statemesh.chain.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.contract.Terms;
import net.statemesh.payments.contract.Token;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.tree.Leaves;
import net.statemesh.payments.watch.SettlementWatch;
import net.statemesh.payments.watch.WatchedZone;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** viem and OpenZeppelin's Merkle library deposit, claim and withdraw with the second version of the payments contract. */
@Tag("acceptance")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class PaymentsV2Test {
    private static final long DEPOSIT = 2_400_000_000L;
    private static final long CHARGE = 12_345;
    private static final long MAX_CLAIM_GAS = 120_000;

    @TempDir
    Path folder;

    @Test
    void theSettlerPaysAWithdrawalAtOnceOnOurChain() throws Exception {
        try (DevNode node = new DevNode(0)) {
            JsonNode result = settle(node.port(), false);

            assertThat(result.path("claimGas").asLong()).isBetween(21_000L, MAX_CLAIM_GAS);
        }
    }

    /** Only anvil lets a test move the chain's time forward by a day. */
    @Test
    void aCustomerForcesAWithdrawalWithoutTheZone() throws Exception {
        try (AnvilProgram anvil = new AnvilProgram()) {
            JsonNode result = settle(anvil.port(), true);

            assertThat(result.path("waitedSeconds").asLong()).isBetween(23 * 3600L, 24 * 3600L);
        }
    }

    /** It prints how long the check takes, for docs/figures.md. */
    @Test
    void aWatcherDisputesAFalseRootOnOurChain() throws Exception {
        try (DevNode node = new DevNode(0)) {
            SigningKey watcher = Account.VIEM.signing();
            Transactor owner = Transactor.shared(Chain.at("http://127.0.0.1:" + node.port()), Account.CAST.signing());
            Address token = owner.deploy(Token.creation("Test", "TEST", watcher.address(), 1), Word.ZERO);
            Pot pot = PaymentsContract.open(
                    owner,
                    PoolContract.deploy(owner, token),
                    "zone",
                    owner.address(),
                    0,
                    new Terms(owner.address(), 3600, 0, 1));
            PaymentsContract payments = new PaymentsContract(owner.chain(), pot);
            Leaves unpaid = new Leaves(
                    pot,
                    IntStream.rangeClosed(1, 10_000)
                            .mapToObj(wallet -> new Leaves.Leaf(Address.of(Word.of(wallet)), Leaves.Kind.EARNED, 1))
                            .toList());
            SettlementWatch watch = new SettlementWatch(
                    folder,
                    owner.chain(),
                    new PublishingZone(unpaid.toJson(), pot),
                    new SettlementWatch.Duties(watcher.address(), Optional.of(watcher), true, Optional.empty()));
            owner.send(payments.call("post", unpaid.root(), 1));

            long start = System.nanoTime();
            watch.check(System.out::println);
            System.out.println("root-to-dispute "
                    + Duration.ofNanos(System.nanoTime() - start).toMillis() + " ms");

            assertThat(payments.pending().orElseThrow().challenger()).isEqualTo(watcher.address());
        }
    }

    private record PublishingZone(String leaves, Pot pot) implements WatchedZone {
        @Override
        public List<Pot> pots() {
            return List.of(pot);
        }

        @Override
        public Leaves leaves(Pot asked, Word root) {
            return Leaves.parse(leaves);
        }

        @Override
        public void relay(Pot asked, Call call) {
            throw new AssertionError("the watcher has nothing to claim");
        }
    }

    private JsonNode settle(int port, boolean isForced) throws IOException, InterruptedException {
        String url = "http://127.0.0.1:" + port;
        Transactor deployer = Transactor.shared(Chain.at(url), Account.CAST.signing());
        Address token = deployer.deploy(Token.creation("Test", "TEST", Account.VIEM.address(), DEPOSIT), Word.ZERO);
        Address payments = PoolContract.deploy(deployer, token);

        String output = MoneyScript.install(folder, "payments-v2.mjs")
                .run(
                        url,
                        Map.of(
                                "payments", payments,
                                "token", token,
                                "zoneKey", Account.FORGE.key(),
                                "deposit", DEPOSIT,
                                "charge", CHARGE,
                                "isForced", isForced));

        System.out.println(output);
        JsonNode result = Workbench.JSON.readTree(output);
        assertThat(result.path("earlyWithdrawal").asText()).isEqualTo("WithdrawalNotDue");
        assertThat(result.path("tokens").path("operator").asLong()).isEqualTo(CHARGE);
        assertThat(result.path("tokens").path("customer").asLong()).isEqualTo(DEPOSIT - CHARGE);
        assertThat(result.path("tokens").path("contract").asText()).isEqualTo("0");
        return result;
    }
}
