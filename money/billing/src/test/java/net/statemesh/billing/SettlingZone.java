// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing;

import static net.statemesh.billing.TestLedger.CUSTOMER;
import static net.statemesh.billing.TestLedger.HOUR;
import static net.statemesh.billing.TestLedger.NODE;
import static net.statemesh.billing.TestLedger.START;
import static net.statemesh.billing.TestLedger.ZONE_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import net.statemesh.billing.escrow.Accounting;
import net.statemesh.billing.escrow.Escrow;
import net.statemesh.billing.escrow.EscrowLedger;
import net.statemesh.billing.escrow.LeavesFolder;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.FormerTotals;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.billing.period.StoredEvidence;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.contract.SignedCalls;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.settle.Settlement;
import net.statemesh.payments.tree.Leaves;
import org.awaitility.core.ThrowingRunnable;

/** The accounting of a zone on a real PostgreSQL server and the real contracts. Its project {@code shop} costs the customer 1,000 per hour. */
final class SettlingZone implements AutoCloseable {
    private static final List<Projects.Identity> PROJECTS = List.of(new Projects.Identity("shop", "shop", "", 0));

    final MemoryChain chain = new MemoryChain(7, START);
    final Transactor owner = Transactor.shared(new Chain(chain), ZONE_KEY);
    final PaymentsContract first;
    final PaymentsContract payments;
    Ledger ledger;

    private final TestLedger store;
    private final Path folder;
    private final HttpServer rpc = chain.serve();
    private final AtomicLong completeUntil = new AtomicLong(START);
    private Accounting accounting;
    private long hours;

    /** @param version the version of the pot with which the zone begins */
    SettlingZone(TestLedger store, Path folder, int version) throws IOException {
        this.store = store;
        this.folder = folder;
        Address settler = TestLedger.SETTLER.address();
        Pot pot = version == 1
                ? DevPayments.install(owner, TestLedger.ZONE, settler)
                : DevPayments.installCurrent(owner, TestLedger.ZONE, settler);
        first = new PaymentsContract(owner.chain(), pot);
        payments = new PaymentsContract(owner.chain(), pot.successor());
        ledger = store.recreate(folder.resolve("absent"));
        ledger.write(sql -> {
            new Projects(sql).register(PROJECTS, Instant.EPOCH);
            new Projects(sql).link("shop", CUSTOMER.address().toString(), "", Instant.EPOCH);
        });
        accounting = start(pot, TestLedger.SETTLER);
        await().until(() -> accounting.settlement().isPresent());
    }

    private Accounting start(Pot pot, SigningKey settler) {
        return Accounting.start(
                ledger,
                new ZoneWallet(ZONE_KEY.address().toString(), false),
                new Escrow(
                        "http://127.0.0.1:" + rpc.getAddress().getPort(),
                        TestLedger.ZONE,
                        Optional.of(pot),
                        ZONE_KEY,
                        settler),
                new LeavesFolder(folder.resolve("leaves")),
                new Accounting.Usage(completeUntil::get, () -> TestLedger.PRICES, () -> PROJECTS),
                () -> Instant.ofEpochSecond(completeUntil.get()));
    }

    void stop() {
        accounting.close();
    }

    void restart(Pot pot, SigningKey settler) {
        stop();
        accounting = start(pot, settler);
    }

    Path backUp() {
        Path dump = folder.resolve("dump.zip");
        Ledger.SCHEMA.dump(store.database, dump);
        return dump;
    }

    void restore(Path dump) {
        stop();
        ledger = store.recreate(dump);
        restart(first.pot(), TestLedger.SETTLER);
    }

    boolean isMigrated() {
        return accounting
                .settlement()
                .filter(settlement ->
                        settlement.handle("GET", "/status", "").json().contains("\"former\""))
                .isPresent();
    }

    Optional<String> problem() {
        return accounting.problem();
    }

    void deposit(PaymentsContract pot, SigningKey wallet, long micros, long limitMicros) {
        owner.send(pot.token().contract().call("transfer", wallet.address(), micros));
        owner.send(new SignedCalls(pot, wallet).deposit(micros, limitMicros));
    }

    Settlement.Response post(String path, Call call) {
        return accounting
                .settlement()
                .orElseThrow()
                .handle("POST", path, Json.tree(Map.of("input", call.input())).toString());
    }

    /** Lets hours of usage pass, and waits until they are charged in the ledger. */
    void use(int count) {
        pass(count, List.of("shop"));
    }

    /** Does the same for an hour in which only a project without a wallet runs. */
    void idle() {
        pass(1, List.of("other"));
    }

    private void pass(int count, List<String> projects) {
        long head = owner.chain().block().number();
        eventually(() -> assertThat(ledger.position().followedBlock()).isGreaterThanOrEqualTo(head));
        for (int hour = 0; hour < count; hour++) {
            TestLedger.usage(hours++, projects).forEach(new StoredEvidence(ledger)::add);
        }
        chain.advance(count * HOUR);
        completeUntil.set(START + hours * HOUR);
        eventually(() ->
                assertThat(ledger.position().closedUntil()).as("%s", problem()).isEqualTo(START + hours * HOUR));
    }

    /** Waits until the ledger, the contract and the last final root agree to the unit, and the pool holds exactly the unclaimed earnings. */
    void assertSettled() {
        eventually(() -> {
            PoolContract pool = payments.pool().orElseThrow();
            Book book = book();
            Map<String, Long> charges = ledger.read(sql -> new PotWallets(sql).charges(book));
            long unclaimed = 0;
            for (SigningKey key : List.of(CUSTOMER, NODE, ZONE_KEY)) {
                String wallet = key.address().toString();
                PoolContract.Funds funds = pool.funds(key.address());
                FormerTotals.Part former = ledger.read(sql -> new FormerTotals(sql).of(wallet));
                long earned = book.balance(Kind.EARNED.of(wallet)) - former.earned();
                assertThat(funds.balanceMicros())
                        .as("the balance of %s, with %s", wallet, problem())
                        .isEqualTo(funds(book, wallet) - former.balance());
                assertThat(funds.chargedMicros()).isEqualTo(charges.getOrDefault(wallet, 0L));
                assertThat(finalLeaves(payments)
                                .map(leaves -> leaves.credited(key.address()))
                                .orElse(0L))
                        .isEqualTo(earned);
                assertThat(paid(wallet)).isEqualTo(funds.chargedMicros());
                unclaimed += earned - funds.claimedMicros();
            }
            assertThat(pool.poolMicros()).isEqualTo(unclaimed);
        });
    }

    Optional<Leaves> finalLeaves(PaymentsContract pot) {
        return pot.lastFinal()
                .flatMap(root -> new EscrowLedger(ledger, new LeavesFolder(folder.resolve("leaves")), Clock.systemUTC())
                        .leaves(root.root().toString()))
                .map(Leaves::parse);
    }

    Book book() {
        return ledger.read(sql -> new Postings(sql).all());
    }

    long tokens(SigningKey wallet) {
        return first.token().balance(wallet.address()).longValueExact();
    }

    /** Ends the dispute window of each root that appears meanwhile. */
    void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() -> {
                    if (Stream.of(first, payments)
                            .anyMatch(pot -> pot.exists() && pot.pending().isPresent())) {
                        chain.advance(10);
                    }
                    assertion.run();
                });
    }

    private long paid(String wallet) {
        return ledger.read(sql ->
                sql.number("select sum(amount) from payment join ledger using (escrow) where wallet = ?", wallet));
    }

    private static long funds(Book book, String wallet) {
        return book.accounts().stream()
                .filter(account -> account.wallet().equals(wallet))
                .filter(account ->
                        !List.of(Kind.DEPOSITS, Kind.WITHDRAWN, Kind.EARNED).contains(account.kind()))
                .mapToLong(book::balance)
                .sum();
    }

    @Override
    public void close() {
        stop();
        rpc.stop(0);
    }
}
