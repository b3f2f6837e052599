// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static net.statemesh.billing.TestLedger.HOUR;
import static net.statemesh.billing.TestLedger.START;
import static net.statemesh.billing.TestLedger.ZONE_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.escrow.EscrowLedger;
import net.statemesh.billing.escrow.LeavesFolder;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.evm.type.Address;
import net.statemesh.machine.AtomicFile;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.SignedCalls;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.tree.Leaves;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills and restores a real PostgreSQL server and a real process, which settles with the real contracts. */
@Tag("acceptance")
@ParameterizedClass(name = "pot of version {0}")
@ValueSource(ints = {1, 2})
class CrashTest {
    private static final int KILLS = Integer.getInteger("statemesh.kills", 100);
    private static final int HOURS_PER_ROUND = 4;
    private static final long HOURLY_MICROS = 1000L * AccountingProcess.PROJECTS.size();

    private final MemoryChain chain = new MemoryChain(7, START);

    @Parameter
    int version;

    private TestLedger store;
    private Ledger ledger;
    private HttpServer rpc;
    private PaymentsContract contract;
    private Process billing;
    private long hours;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        store = new TestLedger(folder);
        ledger = store.recreate(folder.resolve("absent"));
        rpc = chain.serve();
        Transactor owner = Transactor.shared(new Chain(chain), ZONE_KEY);
        Address settler = TestLedger.SETTLER.address();
        contract = new PaymentsContract(
                owner.chain(),
                version == 1
                        ? DevPayments.install(owner, TestLedger.ZONE, settler)
                        : DevPayments.installCurrent(owner, TestLedger.ZONE, settler));
        if (version == 2) {
            owner.send(new SignedCalls(contract, ZONE_KEY).setLimit(2 * HOURLY_MICROS));
        }
        addLoad();
        billing = launch();
    }

    @AfterEach
    void stop() {
        killBilling();
        rpc.stop(0);
        store.close();
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void killsChargeNothingTwiceAndLoseNothing() throws IOException {
        Random random = new Random(1);
        for (int kill = 0; kill < KILLS; kill++) {
            long hour = hours + 1 + random.nextInt(HOURS_PER_ROUND - 1);
            addLoad();
            // The kill comes while records are stored, while periods are closed, or between storing leaves and posting
            // their root.
            switch (kill % 3) {
                case 0 -> until(() -> ledger.position().arrivals() >= 2 * hour);
                case 1 -> until(() -> ledger.position().closedUntil() >= START + hour * HOUR);
                default ->
                    until(() -> endDisputeWindow()
                            && ledger.read(sql -> sql.number("select max(saved) from leaves")) >= START + hour * HOUR);
            }
            if (kill % 2 == 0) {
                store.crash();
            } else {
                killBilling();
                billing = launch();
            }
        }

        assertSettledExactly();
        assertThat(ledger.<Long>read(sql -> sql.number("select count(*) from charge")))
                .isEqualTo(hours * AccountingProcess.PROJECTS.size());
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void restoredLedgerWaitsForTheLeavesAndChargesNothingTwice() throws IOException {
        assertSettledExactly();
        Path dump = store.folder.resolve("dump.zip");
        Ledger.SCHEMA.dump(store.database, dump);
        long backedUp = ledger.position().closedUntil();
        addLoad();
        assertSettledExactly();
        killBilling();

        store.recreate(dump);
        Path leaves = Files.move(store.folder.resolve("leaves"), store.folder.resolve("copy"));
        addLoad();
        billing = launch();
        until(() -> Files.readString(log()).contains("behind the chain"));
        assertThat(ledger.position().closedUntil()).isEqualTo(backedUp);

        Files.move(leaves, store.folder.resolve("leaves"));
        assertSettledExactly();
    }

    /** Deposits twice the cost of some more hours, and then publishes their usage. */
    private void addLoad() throws IOException {
        hours += HOURS_PER_ROUND;
        DevPayments.depositUpTo(url(), ZONE_KEY, contract.pot(), 2 * hours * HOURLY_MICROS);
        chain.advance(HOURS_PER_ROUND * HOUR);
        AtomicFile.write(store.folder.resolve("hours"), Long.toString(hours).getBytes(UTF_8), AtomicFile.OWNER_ONLY);
    }

    private void assertSettledExactly() {
        until(() -> endDisputeWindow()
                && contract.lastFinal()
                        .filter(root -> root.periodEnd() == START + hours * HOUR)
                        .isPresent());
        long cost = hours * HOURLY_MICROS;
        Leaves leaves = Leaves.parse(new EscrowLedger(ledger, new LeavesFolder(store.folder), Clock.systemUTC())
                .leaves(contract.lastFinal().orElseThrow().root().toString())
                .orElseThrow());

        contract.pool().ifPresent(pool -> assertThat(pool.poolMicros()).isEqualTo(cost));
        assertThat(leaves.total(ZONE_KEY.address(), Leaves.Kind.SPENT)).isEqualTo(cost);
        assertThat(leaves.total(ZONE_KEY.address(), Leaves.Kind.EARNED)).isEqualTo(cost / 10);
        assertThat(leaves.total(TestLedger.NODE.address(), Leaves.Kind.EARNED)).isEqualTo(cost / 10 * 9);
        assertThat(ledger.read(sql -> new Postings(sql).all()).sum(Kind.AVAILABLE, ""))
                .isEqualTo(cost);
        assertThat(ledger.<Long>read(sql -> sql.number("select sum(amount) from payment")))
                .isEqualTo(cost);
    }

    private boolean endDisputeWindow() {
        contract.pending().ifPresent(_ -> chain.advance(60));
        return true;
    }

    private void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(30))
                .ignoreException(StateMeshException.class)
                .failFast("billing has exited", () -> !billing.isAlive())
                .until(condition);
    }

    private Process launch() throws IOException {
        return new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-cp",
                        System.getProperty("java.class.path"),
                        AccountingProcess.class.getName(),
                        store.folder.toString(),
                        Integer.toString(store.server.port()),
                        url(),
                        contract.pot().toJson())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .start();
    }

    private void killBilling() {
        billing.destroyForcibly().onExit().join();
    }

    private Path log() {
        return store.folder.resolve("billing.log");
    }

    private String url() {
        return "http://127.0.0.1:" + rpc.getAddress().getPort();
    }
}
