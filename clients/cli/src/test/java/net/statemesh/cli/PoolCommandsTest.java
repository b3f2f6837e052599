// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import static net.statemesh.payments.settle.TestPool.CUSTOMER;
import static net.statemesh.payments.settle.TestPool.DEPOSIT;
import static net.statemesh.payments.settle.TestPool.HOUR;
import static net.statemesh.payments.settle.TestPool.LIMIT;
import static net.statemesh.payments.settle.TestPool.OPERATOR;
import static net.statemesh.payments.settle.TestPool.OWNER;
import static net.statemesh.payments.settle.TestPool.SETTLER;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.Parts;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.contract.Terms;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.settle.PoolLedger;
import net.statemesh.payments.settle.TestPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands against a real second-version pot, without the zone's billing service. */
class PoolCommandsTest {
    private static final String AS_CUSTOMER = " --pot ~/pot --key ~/customer";

    private final TestPool zone = new TestPool();
    private final PaymentsContract payments = zone.payments;
    private final Parts parts = new Parts();
    private final Map<String, String> variables = new HashMap<>();

    @TempDir
    Path home;

    @BeforeEach
    void serve() throws IOException {
        HttpServer server = zone.node.serve();
        parts.<AutoCloseable>keep(() -> server.stop(0));
        variables.put("ETH_RPC_URL", "http://127.0.0.1:" + server.getAddress().getPort());
        KeyFile.create(home.resolve("owner"), OWNER, Optional.empty());
        KeyFile.create(home.resolve("customer"), CUSTOMER, Optional.empty());
        Json.write(home.resolve("pot"), payments.pot());
    }

    @AfterEach
    void stop() {
        parts.close();
    }

    @Test
    void aDepositSetsTheFirstLimitAndKeepsALaterOne() {
        String asOwner = " --pot ~/pot --key ~/owner";

        assertThat(run(0, "wallet deposit 16.80" + asOwner).err())
                .contains("at most $0.10 per hour")
                .doesNotContain("Warning");
        assertThat(run(0, "wallet deposit 1 --hourly-limit 3" + asOwner).err()).contains("at most $3.00 per hour");
        assertThat(run(0, "wallet deposit 1000" + asOwner).err()).contains("at most $3.00 per hour");
        run(0, "wallet limit 0" + asOwner);
        assertThat(run(0, "wallet balance" + asOwner).out())
                .containsPattern("Limit +.0.00 per hour")
                .containsPattern("Deposited +.1017.80");
    }

    @Test
    void mistakesAreNamedAndChangeNothing() {
        Chain.Block before = payments.chain().block();

        assertThat(run(1, "wallet limit 1,5" + AS_CUSTOMER).err()).contains("AMOUNT '1,5'");
        assertThat(run(1, "wallet deposit 1 --hourly-limit x --pot ~/pot --key ~/owner")
                        .err())
                .contains("--hourly-limit 'x'");
        assertThat(run(1, "wallet move" + AS_CUSTOMER).err()).contains("Only the zone knows");
        assertThat(run(1, "wallet withdraw 17" + AS_CUSTOMER).err()).contains("$16.80 is available");
        assertThat(run(1, "wallet exit " + CUSTOMER.address() + " --pot ~/pot --key ~/owner")
                        .err())
                .contains("Only the wallet");
        assertThat(run(1, open("absent") + " --revoke-roots").err()).contains("needs an existing pot");
        assertThat(run(1, open("dev") + " --payments " + payments.pot().payments())
                        .err())
                .contains("either --token or --payments");
        assertThat(run(0, "settlement migrate" + AS_CUSTOMER).err()).contains("Nothing was changed");
        assertThat(payments.chain().block()).isEqualTo(before);
    }

    @Test
    void withdrawalsAddUpAndAreForcedAfterTheNotice() {
        run(0, "wallet withdraw 1" + AS_CUSTOMER);
        run(0, "wallet withdraw 2" + AS_CUSTOMER);
        assertThat(run(0, "wallet claim" + AS_CUSTOMER).out()).contains("Nothing is due");

        zone.node.advance(23 * HOUR);

        assertThat(run(0, "wallet claim" + AS_CUSTOMER).out()).contains("Paid $3.00");
    }

    @Test
    void everyoneIsPaidAfterTheZoneVanishes() throws IOException {
        zone.ledger.add(new PoolLedger.Totals(OPERATOR.address(), 0, 0, 0, 20_000));
        zone.settle(LIMIT);
        Files.writeString(home.resolve("leaves"), zone.finalLeaves().toJson());
        String claim = "wallet claim " + OPERATOR.address() + " --leaves ~/leaves --key ~/owner";

        assertThat(run(0, claim).out()).contains("Paid $0.08", "$0.02 held back");
        assertThat(run(0, "wallet exit" + AS_CUSTOMER).out()).contains("$16.70 is requested");
        zone.node.advance(48 * HOUR);
        assertThat(run(0, "wallet exit" + AS_CUSTOMER).out()).contains("Paid $16.70");
        assertThat(run(0, claim).out()).contains("Paid $0.02");

        assertThat(zone.tokens(CUSTOMER)).isEqualTo(DEPOSIT - LIMIT);
        assertThat(payments.token().balance(payments.pot().payments())).isZero();
    }

    @Test
    void anOwnerOpensAPotAndRevokesItsRoots() {
        assertThat(Pot.parse(run(0, open("eu")).out()).version()).isEqualTo(2);
        Pot pot = Pot.parse(run(0, open("eu") + " --revoke-roots").out());

        assertThat(new PaymentsContract(payments.chain(), pot)
                        .pool()
                        .orElseThrow()
                        .generation())
                .isOne();
    }

    @Test
    void aFirstVersionPotGetsNoDepositAndItsOwnerMigratesIt() {
        Pot first = DevPayments.install(zone.owner, "old", SETTLER.address());
        Json.write(home.resolve("first"), first);

        assertThat(run(1, "wallet deposit 1 --pot ~/first --key ~/owner").err())
                .contains("SM-PAY-008", "can take all deposits", "settlement migrate");
        assertThat(payments.token().balance(first.payments())).isZero();
        assertThat(run(1, "wallet limit 1 --pot ~/first --key ~/owner").err()).contains("settlement migrate");
        assertThat(run(1, "settlement migrate old --pot ~/first --key ~/customer")
                        .err())
                .contains("The pot's owner is");
        assertThat(run(1, "settlement migrate other --pot ~/first --key ~/owner")
                        .err())
                .contains("not opened under the name 'other'");
        for (int repetition = 0; repetition < 2; repetition++) {
            assertThat(Pot.parse(run(0, "settlement migrate old --pot ~/first --key ~/owner")
                            .out()))
                    .isEqualTo(first.successor());
        }
        assertThat(new PaymentsContract(payments.chain(), first.successor())
                        .state()
                        .settler())
                .isEqualTo(SETTLER.address());
    }

    @Test
    void aContractWithUnknownCodeGetsNeitherADepositNorABond() {
        // Another salt gives a working contract whose address proves nothing.
        Address copy =
                zone.owner.deploy(PaymentsContract.creation(payments.pot().token()), Word.ONE);
        PaymentsContract unknown = new PaymentsContract(
                payments.chain(),
                PaymentsContract.open(
                        zone.owner,
                        copy,
                        "copy",
                        SETTLER.address(),
                        LIMIT,
                        new Terms(OPERATOR.address(), 600, 86_400, 5)));
        Transactor.shared(payments.chain(), SETTLER)
                .send(unknown.call("post", Word.ONE, zone.node.timeSeconds(), 0, 0));
        Json.write(home.resolve("unknown"), unknown.pot());
        Chain.Block before = payments.chain().block();

        for (String command : List.of("wallet deposit 1", "settlement dispute " + Word.ONE + " --reason wrong")) {
            assertThat(run(1, command + " --pot ~/unknown --key ~/owner").err())
                    .contains("SM-PAY-008", copy.toString(), "is not known");
        }
        assertThat(payments.chain().block()).isEqualTo(before);
    }

    @Test
    void aWatcherReportsAChargeThatNoRootExplains() {
        zone.node.advance(HOUR);
        Transactor.shared(payments.chain(), SETTLER)
                .send(payments.call("charge", List.of(List.of(CUSTOMER.address(), 5))));

        assertThat(run(1, "settlement watch --once -o json" + AS_CUSTOMER).out())
                .contains("OVERCHARGED", "UNREACHABLE");
    }

    private String open(String name) {
        return "settlement open " + name + " --key ~/owner --token "
                + payments.pot().token() + " --settler " + SETTLER.address() + " --arbiter " + OPERATOR.address();
    }

    private CommandRun run(int code, String line) {
        CommandRun run = CommandRun.of(
                home, variables, List.of(), line.replace("~", home.toString()).split(" "));
        assertThat(run.exitCode()).as("%s: %s", line, run).isEqualTo(code);
        return run;
    }
}
