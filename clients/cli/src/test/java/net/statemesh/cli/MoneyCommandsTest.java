// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.bridge.route.Route;
import net.statemesh.bridge.service.DevCommittee;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.contract.SignedCalls;
import net.statemesh.payments.contract.Token;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.settle.ManualSettlement;
import net.statemesh.payments.settle.MemoryLedger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands against real contracts, without a zone. */
class MoneyCommandsTest {
    private static final SigningKey USER = SigningKey.of(Word.of(1));
    private static final SigningKey SETTLER = SigningKey.of(Word.of(2));
    private static final Address OPERATOR = Address.of(Word.of(0xa11));

    private final MemoryChain node = new MemoryChain(7, 1_800_000_000);
    private final MemoryChain foreign = new MemoryChain(1, 1_800_000_000);
    private final Chain chain = new Chain(node);
    private final PaymentsContract payments =
            new PaymentsContract(chain, DevPayments.install(Transactor.shared(chain, USER), "dev", SETTLER.address()));
    private final MemoryLedger ledger = new MemoryLedger();
    private final Parts parts = new Parts();
    private final Map<String, String> variables = new HashMap<>();

    @TempDir
    Path home;

    @BeforeEach
    void serve() throws IOException {
        for (Map.Entry<String, MemoryChain> each :
                Map.of("ETH_RPC_URL", node, "STATEMESH_FOREIGN_RPC", foreign).entrySet()) {
            HttpServer server = each.getValue().serve();
            parts.<AutoCloseable>keep(() -> server.stop(0));
            variables.put(
                    each.getKey(), "http://127.0.0.1:" + server.getAddress().getPort());
        }
        KeyFile.create(home.resolve("key"), USER, Optional.empty());
        Json.write(home.resolve("pot"), payments.pot());
    }

    @AfterEach
    void stop() {
        parts.close();
    }

    @Test
    void mistakesAreNamedAndMoveNothing() {
        Chain.Block before = chain.block();
        for (String amount : List.of("1,50", "-1", "0", "1.0000001")) {
            assertThat(fails("wallet deposit " + amount + " --pot ~/pot --key ~/key"))
                    .contains("AMOUNT", amount);
        }
        assertThat(fails("wallet deposit 5 --pot ~/pot --key ~/key --rpc " + variables.get("STATEMESH_FOREIGN_RPC")))
                .contains("serves chain 1");
        assertThat(fails("wallet withdraw 5 --pot ~/pot --key ~/key")).contains("is available");
        assertThat(fails("wallet deposit 5 --pot ~/key --key ~/key"))
                .contains("is invalid")
                .doesNotContain("0000000");
        assertThat(fails("wallet balance 0x7E5F4552091A69125d5DfCb7b8C2659029395BDF --pot ~/pot"))
                .contains("checksum");
        assertThat(fails("chain send 0x7E5F4552091A69125d5DfCb7b8C2659029395BDF 1 --key ~/key"))
                .contains("checksum");
        assertThat(fails(open(USER.address()))).contains("--arbiter");
        assertThat(chain.block()).isEqualTo(before);
        assertThat(Pot.parse(run(open(OPERATOR))).payments())
                .isEqualTo(payments.pot().payments());
    }

    @Test
    void everyoneIsPaidAfterTheZoneVanishes() throws IOException {
        Transactor.shared(chain, USER).send(new SignedCalls(payments, USER).deposit(10_000_000));
        run("wallet withdraw 1 --pot ~/pot --key ~/key");
        ledger.charge(USER.address(), OPERATOR, 2_500_000);
        node.advance(60);
        ledger.closePeriod(node.timeSeconds());
        new ManualSettlement(payments, SETTLER, ledger).step();
        String root = payments.pending().orElseThrow().root().toString();
        Files.writeString(home.resolve("leaves"), ledger.leaves(root).orElseThrow());

        run("settlement dispute " + root + " --reason wrong --pot ~/pot --key ~/key");
        node.advance(60);
        assertThat(run("settlement status --pot ~/pot")).contains("disputed by");
        assertThat(fails("wallet claim --leaves ~/leaves --key ~/key")).contains("not a final root");
        run("settlement resolve " + root + " dismiss --pot ~/pot --key ~/key");
        assertThat(run("wallet claim --leaves ~/leaves --key ~/key")).contains("Paid $1.00");

        assertThat(fails("wallet exit --leaves ~/leaves --key ~/key")).contains("only if the zone settles nothing");
        node.advance(Duration.ofDays(14).toSeconds());
        assertThat(run("wallet exit --leaves ~/leaves --key ~/key")).contains("closed");
        node.advance(Duration.ofDays(7).toSeconds());
        assertThat(run("wallet exit --pot ~/pot --key ~/key")).contains("Paid $6.50");
        assertThat(run("wallet claim " + OPERATOR + " --leaves ~/leaves --key ~/key"))
                .contains("Paid $2.50");
        assertThat(payments.token().balance(payments.pot().payments())).isZero();
    }

    @Test
    @Tag("slow")
    void aBridgeIsDeployedUsedPausedAndReconfigured() throws IOException {
        DevCommittee committee = new DevCommittee(home, FreePorts.several(DevCommittee.SIZE));
        Json.write(home.resolve("policy"), committee.policy());
        Address token = Transactor.shared(new Chain(foreign), USER)
                .deploy(Token.creation("Test", "TEST", USER.address(), 9_000_000), Word.ZERO);
        String user = " --route ~/route --key ~/key";
        String guardian = " --route ~/route --key ~/guardian.key";
        run("bridge deploy ~/policy --symbol USDC --token " + token + user);
        assertThat(fails("bridge deposit 10001" + user)).contains("Nothing was sent", "$10000");
        assertThat(fails("bridge deposit 1 --to " + Address.ZERO + user)).contains("zero address");
        assertThat(fails("bridge deposit 1 --foreign-rpc " + variables.get("ETH_RPC_URL") + user))
                .contains("serves chain 7");
        try (Parts _ = committee.start(
                home.resolve("route"),
                "" + variables.get("ETH_RPC_URL"),
                "" + variables.get("STATEMESH_FOREIGN_RPC"))) {
            assertThat(run("bridge deposit 5" + user)).contains("deposit-0 is paid");
            Address vault =
                    Json.read(home.resolve("route"), Route.class).foreign().gateway();
            String hash = new Chain(foreign)
                    .request("eth_getLogs", Map.of("address", vault, "fromBlock", "latest", "toBlock", "latest"))
                    .at("/0/transactionHash")
                    .asText();
            assertThat(run("bridge status " + hash + " --route ~/route"))
                    .contains("complete", "$5.00 for " + USER.address());
            assertThat(run("bridge withdraw 2" + user)).contains("withdrawal-0 is paid");
            assertThat(run("bridge status --route ~/route")).containsPattern("Locked +\\$3.00\nMinted +\\$3.00");
        }

        assertThat(fails("bridge pause" + user)).contains("OnlyGuardian");
        run("bridge pause" + guardian);
        assertThat(fails("bridge deposit 1" + user)).contains("paused");
        Files.writeString(
                home.resolve("route"),
                Files.readString(home.resolve("route"))
                        .replace(
                                committee
                                        .policy()
                                        .attesters()
                                        .getLast()
                                        .address()
                                        .toString(),
                                OPERATOR.toString()));
        for (String decision : List.of("reconfigure", "resume")) {
            for (int i = 1; i <= 4; i++) {
                Files.writeString(
                        home.resolve("" + i),
                        run("bridge approve " + decision + " --route ~/route --key ~/attester-" + i + ".key"));
            }
            assertThat(fails("bridge " + decision + " ~/1 ~/2 ~/3 ~/3" + guardian))
                    .contains("only 3 are valid");
            run("bridge " + decision + " ~/1 ~/2 ~/3 ~/4" + guardian);
        }
        assertThat(run("bridge deposit 1 --wait-minutes 0" + user)).contains("0 of 4 signatures");
    }

    @Test
    void nodeEarningsOffersClaims() {
        assertThat(run("node earnings --help")).contains("--claim", "--auto-claim", "--zone");
    }

    @Test
    void tokensAreSentToWalletsButNotToTheEscrow() {
        assertThat(fails("wallet send " + payments.pot().payments() + " 1 --pot ~/pot --key ~/key"))
                .contains("cannot return");
        run("wallet send " + OPERATOR + " 1.5 --pot ~/pot --key ~/key");
        assertThat(run("wallet balance " + OPERATOR + " --pot ~/pot")).containsPattern("Tokens +.1.50");
    }

    private String open(Address arbiter) {
        return "settlement open eu --key ~/key --payments " + payments.pot().payments() + " --settler "
                + SETTLER.address() + " --arbiter " + arbiter;
    }

    private String run(String line) {
        return exits(0, line).out();
    }

    private String fails(String line) {
        return exits(1, line).err();
    }

    private CommandRun exits(int code, String line) {
        CommandRun run = CommandRun.of(
                home, variables, List.of(), line.replace("~", home.toString()).split(" "));
        assertThat(run.exitCode()).as("%s: %s", line, run).isEqualTo(code);
        return run;
    }
}
