// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing;

import static net.statemesh.billing.TestLedger.HOUR;
import static net.statemesh.billing.TestLedger.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Reservation;
import net.statemesh.billing.escrow.EscrowLedger;
import net.statemesh.billing.escrow.LeavesFolder;
import net.statemesh.billing.ledger.Account;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.Credits;
import net.statemesh.billing.ledger.FundingState;
import net.statemesh.billing.ledger.Holds;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.LedgerLease;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.billing.period.PeriodClose;
import net.statemesh.billing.period.StoredEvidence;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Delivery;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Observation;
import net.statemesh.payments.contract.PaymentEvent;
import net.statemesh.payments.contract.Token;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.settle.WalletTotals;
import net.statemesh.postgres.Database;
import net.statemesh.postgres.DatabaseUrl;
import net.statemesh.postgres.Schema;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Needs PostgreSQL. */
@Tag("acceptance")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LedgerTest {
    private static final ZoneWallet ZONE =
            new ZoneWallet(TestLedger.ZONE_KEY.address().toString(), false);
    private static final Address CUSTOMER = TestLedger.CUSTOMER.address();
    private static final Instant NOW = Instant.ofEpochSecond(START + 1);

    private TestLedger store;
    private Ledger ledger;
    private EscrowLedger escrow;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        store = new TestLedger(folder);
    }

    @AfterAll
    void stop() {
        store.close();
    }

    @BeforeEach
    void linkedProjectWithDeposit() {
        ledger = store.recreate(store.folder.resolve("absent"));
        escrow = new EscrowLedger(ledger, new LeavesFolder(store.folder), () -> NOW);
        ledger.write(sql -> {
            new Projects(sql).register(List.of(new Projects.Identity("uid", "shop", "ada", 0)), Instant.EPOCH);
            new Projects(sql).link("uid", CUSTOMER.toString(), "", Instant.EPOCH);
        });
        escrow.apply(List.of(new PaymentEvent.Deposited("first", CUSTOMER, 5000)), 1);
    }

    @Test
    void deposedHolderNeitherWritesNorSendsTransactions() {
        LedgerLease.offer(store.database);
        Ledger first = ledger.heldBy(
                LedgerLease.acquire(store.database, "a", Duration.ofHours(1)).orElseThrow());
        Chain chain = new Chain(new MemoryChain(7, START));
        Transactor settler = Transactor.exclusive(first.fence(chain), TestLedger.SETTLER);
        Call creation = Token.creation("Test", "TEST", CUSTOMER, 1);
        settler.deploy(creation, Word.ZERO);
        long head = chain.block().number();
        assertThat(LedgerLease.acquire(store.database, "b", Duration.ofHours(1)))
                .isEmpty();

        // The takeover comes while the first holder has the ledger locked.
        assertThatThrownBy(() -> first.write(sql -> {
                    sql.update("update ledger set arrivals = 1");
                    ledger.heldBy(LedgerLease.acquire(store.database, "b", Duration.ZERO)
                                    .orElseThrow())
                            .write(next -> next.update("update ledger set arrivals = arrivals + 2"));
                }))
                .isInstanceOf(StateMeshException.class);

        assertThatThrownBy(() -> first.write(sql -> sql.update("update ledger set arrivals = 4")))
                .hasMessageContaining("taken over");
        assertThatThrownBy(() -> settler.deploy(creation, Word.of(1))).hasMessageContaining("taken over");
        assertThat(ledger.position().arrivals()).isEqualTo(2);
        assertThat(chain.block().number()).isEqualTo(head);
    }

    @Test
    void repeatedRecordsDepositsAndConcurrentClosesChargeOnce() {
        PaymentEvent deposit = new PaymentEvent.Deposited("second", CUSTOMER, 7);
        List<Boolean> closed = IntStream.range(0, 4)
                .boxed()
                .gather(Gatherers.mapConcurrent(4, _ -> {
                    escrow.apply(List.of(deposit, deposit), 2);
                    use(0);
                    return close(0);
                }))
                .toList();

        assertThat(closed).containsOnlyOnce(true);
        assertThat(balance(Kind.AVAILABLE.of(CUSTOMER.toString()))).isEqualTo(4007);
        assertThat(escrow.totals())
                .containsExactlyInAnyOrder(
                        new WalletTotals(CUSTOMER, 1000, 0, 0),
                        new WalletTotals(TestLedger.NODE.address(), 0, 900, 0),
                        new WalletTotals(TestLedger.ZONE_KEY.address(), 0, 100, 0));
    }

    @ParameterizedTest
    @CsvSource({"1, 1000", "25, 0"})
    void lateRecordIsAnAdjustmentForADay(int hoursLate, long charged) {
        new StoredEvidence(ledger).add(TestLedger.usage(0, List.of("shop")).getFirst());
        close(0);
        close(hoursLate);
        use(0);
        close(hoursLate + 1);
        close(hoursLate + 2);

        assertThat(number("select sum(paid) from charge where adjustment")).isEqualTo(charged);
        assertThat(escrow.totals()).contains(new WalletTotals(CUSTOMER, charged, 0, 0));
    }

    @Test
    void theZoneEarnsTheChargeForGatewayTraffic() {
        long bytes = 1L << 28;
        use(0);
        StoredEvidence stored = new StoredEvidence(ledger);
        stored.add(Evidence.signed(TestLedger.NODE, 2, List.of(new Claim("shop", START, START + 60, 0, 0, bytes))));
        stored.add(Evidence.of(
                Evidence.ROUTER_PREFIX + "a",
                1,
                List.of(new Delivery("shop", "web-0" + Delivery.VIA_GATEWAY, START, START + 60, bytes))));
        close(0);

        assertThat(escrow.totals())
                .containsExactlyInAnyOrder(
                        new WalletTotals(CUSTOMER, 3500, 0, 0),
                        new WalletTotals(TestLedger.NODE.address(), 0, 900, 0),
                        new WalletTotals(TestLedger.ZONE_KEY.address(), 0, 2600, 0));
    }

    @Test
    void withdrawalLeavesTheOpenPeriodAndTheHold() {
        ledger.write(sql -> new Projects(sql).funding("uid", 1000, FundingState.FUNDED, 2000));
        escrow.apply(List.of(new PaymentEvent.WithdrawalRequested("all", CUSTOMER, Long.MAX_VALUE)), 2);
        use(0);
        close(0);

        assertThat(escrow.totals()).contains(new WalletTotals(CUSTOMER, 1000, 0, 2000));
        assertThat(balance(Kind.HELD.of(CUSTOMER.toString(), "uid"))).isEqualTo(2000);
    }

    @Test
    void limitCapsPaymentsIncludingAdjustmentsUntilItIsRaised() {
        limit(1500, START);
        new StoredEvidence(ledger).add(TestLedger.usage(0, List.of("shop")).getFirst());
        use(1);
        close(0);
        close(1);
        use(0);
        use(2);
        close(2);

        assertThat(escrow.totals())
                .contains(
                        new WalletTotals(CUSTOMER, 1500, 0, 0),
                        new WalletTotals(TestLedger.NODE.address(), 0, 1350, 0));

        limit(9000, START + 3 * HOUR + 1);
        use(3);
        close(3);

        assertThat(number("select sum(paid) from charge")).isEqualTo(2500);
    }

    @Test
    void loweringALimitTwiceDoesNotEscapeTheOpenPeriod() {
        limit(1, START + HOUR - 2);
        limit(0, START + HOUR - 1);
        use(0);
        use(1);
        close(0);
        close(1);

        assertThat(escrow.totals()).contains(new WalletTotals(CUSTOMER, 1000, 0, 0));
    }

    /** A minute costs 16.67 micro-dollars. Version 1 charged 16 for the second minute of an hour, and version 2 would charge 17. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ledgerOfVersion1KeepsItsRoundingAndLimits(boolean fromDump) {
        Path dump = store.folder.resolve("version-1-" + fromDump);
        Schema first = new Schema(Ledger.SCHEMA.migrations().subList(0, 1), Ledger.SCHEMA.tables());
        store.database.write(sql -> sql.update("drop schema billing cascade; create schema billing"));
        first.open(store.database, dump);
        store.database.write(sql -> sql.update("""
                insert into ledger (zone, closed_until) values ('test', %1$d + 60);
                insert into project (uid, name, owner, created, monthly_limit) values ('uid', 'shop', 'ada', 0, 700);
                insert into period values (%1$d, %1$d + 60, 1000, 0);
                insert into charge values (%1$d, false, 'uid', 'web', 'node-1', '%2$s', 'CPU', 1000000, 60000, 16, 1, 0)
                """.formatted(START + 60, TestLedger.NODE.address())));
        Ledger.SCHEMA.dump(store.database, dump);

        ledger = fromDump ? store.recreate(dump) : Ledger.open(store.database, TestLedger.ZONE, dump, NOW);
        use(0);
        close(0);

        assertThat(number("select count(*) from charge where adjustment")).isZero();
        assertThat(number("select sum(amount) from charge")).isEqualTo(16 + 966);
        assertThat(ledger.<Map<String, Long>>read(sql -> new Projects(sql).limitsInForce()))
                .isEqualTo(Map.of("uid", 700L));
    }

    /** getlago/lago-api#5870: a repeated top-up was granted twice. */
    @Test
    void creditIsGrantedOnceSpentFirstAndReturnedWithTheProject() {
        escrow.apply(List.of(new PaymentEvent.Deposited("zone", TestLedger.ZONE_KEY.address(), 4000)), 2);
        credit("a", 1500);
        credit("a", 1500);
        assertThatThrownBy(() -> credit("a", 1)).hasMessageContaining("id is 'a'");
        assertThatThrownBy(() -> credit("b", 2501)).hasMessageContaining("amount is");
        use(0);
        ledger.write(sql -> new Projects(sql).synchronize(List.of(), NOW));
        close(0);

        assertThat(balance(Kind.AVAILABLE.of(CUSTOMER.toString()))).isEqualTo(5000);
        assertThat(balance(Kind.AVAILABLE.of(ZONE.address()))).isEqualTo(3000);
    }

    @ParameterizedTest
    @CsvSource({"uid, eve", "recreated, ada"})
    void neitherANewOwnerNorANamesakeInheritsTheWallet(String uid, String owner) {
        ledger.write(sql -> new Projects(sql).synchronize(List.of(new Projects.Identity(uid, "shop", owner, 1)), NOW));
        use(0);
        close(0);

        assertThat(balance(Kind.AVAILABLE.of(CUSTOMER.toString()))).isEqualTo(5000);
        assertThat(number("select sum(amount - paid) from charge")).isEqualTo(1000);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "update transfer set amount = 1 | not allowed",
                "delete from posting | not allowed",
                "truncate charge | not allowed",
                "update account set balance = 9 | not allowed",
                "insert into transfer values ('chain/first', 'AVAILABLE:a:', 'EARNED:b:', 1) | no_overdraft",
                "insert into transfer values ('chain/first', 'EARNED:b:', 'DEPOSITS:a:', -1) | amount_check"
            })
    void databaseRefusesEditsAndOverdrafts(String statement, String refusal) {
        assertThatThrownBy(() -> ledger.write(sql -> sql.update(statement)))
                .cause()
                .hasMessageContaining(refusal);
    }

    @Test
    void projectOfSchemaVersion2StaysSponsoredAndASelfServiceProjectIsNot() {
        downgradeToVersion3();
        ledger.write(sql ->
                sql.update("alter table project drop self_service; delete from schema_version where version >= 3"));
        Ledger.SCHEMA.open(store.database, store.folder.resolve("absent"));
        ledger.write(sql -> {
            new Projects(sql).link("uid", "", "", NOW);
            new Projects(sql).register(List.of(new Projects.Identity("own", "blog", "eve", 1, true)), NOW);
        });
        ZoneWallet sponsor = new ZoneWallet("zone", true);

        List<BilledProject> projects = ledger.read(sql -> new Projects(sql).all(NOW));
        assertThat(projects).extracting(sponsor::payerOf).containsExactly("zone", "");
        assertThat(projects)
                .extracting(BilledProject::state)
                .containsExactly(FundingState.FUNDED, FundingState.OUT_OF_FUNDS);
    }

    /** The next wallet's address sorts before and after the customer's. The restore stands for a crash before the close. */
    @ParameterizedTest
    @ValueSource(strings = {"0", "f"})
    void eachWalletPaysForTheTimeOfItsLink(String digit) {
        Address next = Address.ofHex("0x" + digit.repeat(40));
        holdTwoHours();
        link(next, HOUR * 4 / 5);
        holdTwoHours();
        use(0);
        use(1);
        Path dump = store.folder.resolve("changed-" + digit);
        Ledger.SCHEMA.dump(store.database, dump);
        ledger = store.recreate(dump);

        close(0);
        assertThat(spent(CUSTOMER, next)).containsExactly(800L, 200L);
        assertThat(balance(Kind.AVAILABLE.of(CUSTOMER.toString()))).isEqualTo(4200);
        close(1);
        assertThat(spent(CUSTOMER, next)).containsExactly(800L, 1200L);
    }

    @Test
    void theFormerWalletKeepsItsHoldUntilItsTimeIsCharged() {
        Address next = TestLedger.SETTLER.address();
        holdTwoHours();
        link(next, HOUR + HOUR / 2);
        use(0);
        use(1);

        close(0);
        assertThat(balance(Kind.HELD.of(CUSTOMER.toString(), "uid"))).isEqualTo(1000);
        close(1);
        assertThat(spent(CUSTOMER, next)).containsExactly(1500L, 500L);
        assertThat(balance(Kind.HELD.of(CUSTOMER.toString(), "uid"))).isZero();
    }

    @Test
    void lateRecordsAreChargedToTheWalletOfTheirTime() {
        Address next = TestLedger.SETTLER.address();
        List<Evidence> usage = TestLedger.usage(0, List.of("shop"));
        StoredEvidence evidence = new StoredEvidence(ledger);
        evidence.add(usage.getFirst());
        evidence.add(Evidence.signed(TestLedger.NODE, 9, List.of(new Claim("shop", START, START + 360, 0, 0, 0))));
        link(next, HOUR / 2);
        close(0);
        evidence.add(usage.getLast());
        close(1);

        assertThat(spent(CUSTOMER, next)).containsExactly(500L, 500L);
    }

    @Test
    void theWalletOfAFormerOwnerPaysNoMoreThanItsHold() {
        holdTwoHours();
        IntStream.range(0, 3).forEach(this::use);
        ledger.write(sql -> new Projects(sql)
                .synchronize(
                        List.of(new Projects.Identity("uid", "shop", "eve", 0)),
                        Instant.ofEpochSecond(START + 3 * HOUR)));
        IntStream.range(0, 3).forEach(this::close);

        assertThat(spent(CUSTOMER)).containsExactly(2000L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ledgerOfVersion6KeepsItsLinksAndTakesItsPeriodOnce(boolean fromDump) {
        Address next = TestLedger.SETTLER.address();
        downgradeToVersion6();
        Path dump = store.folder.resolve("version-6-" + fromDump);
        Ledger.SCHEMA.dump(store.database, dump);

        ledger = fromDump ? store.recreate(dump) : Ledger.open(store.database, TestLedger.ZONE, dump, NOW);
        link(next, HOUR / 4);
        use(0);
        close(0);

        assertThat(spent(CUSTOMER, next)).containsExactly(250L, 750L);
        assertThat(List.of(ledger.periodSeconds(() -> 60), ledger.periodSeconds(() -> 15)))
                .containsOnly(60);
    }

    @Test
    void ledgerOfVersion3KeepsItsLinksAndThePayersOfItsPeriods() {
        use(0);
        close(0);
        downgradeToVersion3();
        Ledger.SCHEMA.open(store.database, store.folder.resolve("absent"));

        assertThat(ledger.<List<Projects.MemberLink>>read(sql -> new Projects(sql).memberLinks()))
                .isEmpty();
        assertThat(number("select namesakes_split_from from ledger")).isEqualTo(START + HOUR);
        use(1);
        close(1);
        assertThat(escrow.totals()).contains(new WalletTotals(CUSTOMER, 2000, 0, 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ledgerOfVersion4GoesOnChargingAFirstVersionPotWithoutLimits(boolean fromDump) {
        use(0);
        close(0);
        downgradeToVersion4();
        Path dump = store.folder.resolve("version-4-" + fromDump);
        Ledger.SCHEMA.dump(store.database, dump);

        ledger = fromDump ? store.recreate(dump) : Ledger.open(store.database, TestLedger.ZONE, dump, NOW);
        use(1);
        close(1);

        assertThat(escrow.totals()).contains(new WalletTotals(CUSTOMER, 2000, 0, 0));
    }

    /** A late record of the master halves the hour's 1,000 micro-dollars. */
    @ParameterizedTest
    @CsvSource({"1000, 500", "700, 200", "500, 0", "0, 0"})
    void negativeAdjustmentRefundsOnlyWhatWasPaid(long limit, long refund) {
        escrow.apply(List.of(new PaymentEvent.Deposited("zone", TestLedger.ZONE_KEY.address(), 4000)), 2);
        limit(limit, START);
        use(0);
        close(0);
        Allocation pod = TestLedger.usage(0, List.of("shop"))
                .getFirst()
                .observations()
                .getFirst()
                .allocation();
        Allocation half = new Allocation(
                pod.id(),
                pod.project(),
                pod.workload(),
                pod.pod(),
                pod.node(),
                pod.nodeKey(),
                new Reservation(500, 0, 0, 0),
                pod.prices());
        new StoredEvidence(ledger)
                .add(Evidence.of(Evidence.MASTER, 0, List.of(new Observation(half, START, START + HOUR))));
        close(1);

        assertThat(number("select sum(amount) from charge")).isEqualTo(500);
        assertThat(balance(Kind.CREDIT.of(ZONE.address(), "uid"))).isEqualTo(refund);
    }

    @Test
    void dumpHoldsEveryTableAndSurvivesAMigration() {
        use(0);
        close(0);
        List<WalletTotals> before = escrow.totals();
        Path dump = store.folder.resolve("dump.zip");
        Ledger.SCHEMA.dump(store.database, dump);
        store.recreate(dump);
        List<String> tables = ledger.read(sql -> sql.list(
                "select tablename from pg_tables where schemaname = 'billing' and tablename not in ('account', 'schema_version')",
                row -> row.getString(1)));
        new Schema(
                        Stream.concat(
                                        Ledger.SCHEMA.migrations().stream(),
                                        Stream.of("alter table charge add later int default 7"))
                                .toList(),
                        tables)
                .open(store.database, dump);

        assertThat(tables).hasSameElementsAs(Ledger.SCHEMA.tables());
        assertThat(escrow.totals()).isEqualTo(before);
        assertThat(number("select later from charge")).isEqualTo(7);
        assertThatThrownBy(() -> Ledger.open(store.database, TestLedger.ZONE, dump, NOW))
                .hasMessageContaining("a later version");
    }

    @Test
    void refusesAnotherZoneAndAServerThatMayLoseCommits() throws IOException {
        DatabaseUrl url = store.server.url();
        try (Database lossy = new Database(
                new DatabaseUrl(url.jdbc() + "&options=-c%20synchronous_commit=off", url.user(), url.password()))) {
            assertThatThrownBy(() -> Ledger.open(lossy, TestLedger.ZONE, store.folder, NOW))
                    .hasMessageContaining("synchronous_commit is off");
        }
        assertThatThrownBy(() -> Ledger.open(store.database, "other", store.folder, NOW))
                .hasMessageContaining("not of other");
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 1200})
    void shortPeriodsChargeWhatAnHourDoes(int seconds) {
        PriceList terms = new PriceList(TestLedger.PRICES.cap(), TestLedger.PRICES.feeBasisPoints(), seconds);
        PeriodClose periods = new PeriodClose(ledger, ZONE, _ -> Map.of());
        use(0);

        for (long end = START + seconds; end <= START + HOUR; end += seconds) {
            assertThat(periods.closeNext(end - 1, terms)).isFalse();
            assertThat(periods.closeNext(end, terms)).isTrue();
            assertThat(ledger.position().closedUntil()).isEqualTo(end);
        }

        assertThat(escrow.totals()).contains(new WalletTotals(CUSTOMER, 1000, 0, 0));
    }

    @Test
    void wrongPasswordAndReadOnlyDatabaseAreNamedBeforeTheyAreUsed() throws IOException {
        DatabaseUrl url = store.server.url();
        Database.requireUsable(url);

        assertThatThrownBy(() -> Database.requireUsable(new DatabaseUrl(url.jdbc(), url.user(), "wrong")))
                .cause()
                .hasMessageContaining("password authentication failed");
        assertThatThrownBy(() -> Database.requireUsable(new DatabaseUrl(
                        url.jdbc() + "&options=-c%20default_transaction_read_only=on", url.user(), url.password())))
                .hasMessageContaining("cannot create tables");
    }

    private void downgradeToVersion6() {
        ledger.write(
                sql -> sql.update(
                        "drop table former_link; alter table ledger drop period_seconds; delete from schema_version where version >= 7"));
    }

    private void downgradeToVersion4() {
        downgradeToVersion6();
        ledger.write(sql -> sql.update("""
                drop table pot_wallet, former_total, held_earning, move, node_holdback, deduction;
                alter table ledger drop pot_version, drop pot_generation, drop recovered_at, drop former_escrow, drop former_block, drop hold_back_seconds;
                alter table project drop refused_at;
                alter table account drop constraint no_overdraft, add constraint no_overdraft check (balance >= 0 or code like 'DEPOSITS:%');
                delete from schema_version where version >= 5
                """));
    }

    private void downgradeToVersion3() {
        downgradeToVersion4();
        ledger.write(sql -> sql.update("""
                alter table project drop linked_by, drop paused_workloads;
                alter table ledger drop namesakes_split_from;
                drop index project_name_idx;
                delete from schema_version where version >= 4
                """));
    }

    private void link(Address wallet, long secondsAfterStart) {
        escrow.apply(List.of(new PaymentEvent.Deposited("next", wallet, 5000)), 2);
        ledger.write(sql ->
                new Projects(sql).link("uid", wallet.toString(), "", Instant.ofEpochSecond(START + secondsAfterStart)));
    }

    private void holdTwoHours() {
        ledger.write(sql -> {
            BilledProject project = new Projects(sql).find("uid", NOW).orElseThrow();
            Book book = new Postings(sql).all();
            new Holds(book, ZONE).raise(project, 2000);
            new Postings(sql).post("hold/" + project.wallet(), "a hold", book);
        });
    }

    private List<Long> spent(Address... wallets) {
        Map<String, Long> spent = ledger.read(sql -> new Postings(sql).all().spent());
        return Stream.of(wallets)
                .map(wallet -> spent.getOrDefault(wallet.toString(), 0L))
                .toList();
    }

    private void limit(long micros, long time) {
        ledger.write(sql -> new Projects(sql).limit("uid", OptionalLong.of(micros), Instant.ofEpochSecond(time)));
    }

    private void use(int hour) {
        TestLedger.usage(hour, List.of("shop")).forEach(new StoredEvidence(ledger)::add);
    }

    private boolean close(int hour) {
        return new PeriodClose(ledger, ZONE, _ -> Map.of()).closeNext(START + (hour + 1) * HOUR, TestLedger.PRICES);
    }

    private void credit(String id, long micros) {
        ledger.write(sql -> new Credits(sql, ZONE)
                .grant(id, new Projects(sql).find("uid", NOW).orElseThrow(), micros, "trial"));
    }

    private long balance(Account account) {
        return ledger.read(sql -> new Postings(sql).all().balance(account));
    }

    private long number(String query) {
        return ledger.read(sql -> sql.number(query));
    }
}
