// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing;

import static net.statemesh.billing.TestLedger.HOUR;
import static net.statemesh.billing.TestLedger.START;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.statemesh.api.price.HoldbackTerms;
import net.statemesh.api.price.PriceList;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.Deductions;
import net.statemesh.billing.ledger.Deductions.Reason;
import net.statemesh.billing.ledger.HeldEarnings;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.billing.period.PeriodClose;
import net.statemesh.billing.period.StoredEvidence;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Finding;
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

/** Each project pays 1,000 per hour, of which the node earns 900. It needs PostgreSQL. */
@Tag("acceptance")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HoldbackTest {
    private static final String OPERATOR = TestLedger.NODE.address().toString();
    private static final Map<String, Long> FUNDS = Map.of("ada", 1_000_000L, OPERATOR, 7_777L, "zone", 2_500L);

    private TestLedger store;
    private Ledger ledger;
    private HoldbackTerms terms;
    private int hour;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        store = new TestLedger(folder);
    }

    @AfterAll
    void stop() {
        store.close();
    }

    @BeforeEach
    void open() {
        hour = 0;
        terms = new HoldbackTerms(100, 0, 2 * (int) HOUR);
        ledger = store.recreate(store.folder.resolve("absent"));
        ledger.write(sql -> {
            sql.update("update ledger set pot_version = 2");
            Map.of("shop", "ada", "trial", "ada", "own", OPERATOR).forEach((name, wallet) -> {
                new Projects(sql).register(List.of(new Projects.Identity(name, name, "", 0)), Instant.EPOCH);
                new Projects(sql).link(name, wallet, "", Instant.EPOCH);
            });
            Book book = new Book();
            FUNDS.forEach((wallet, micros) -> book.move(Kind.DEPOSITS.of(wallet), Kind.AVAILABLE.of(wallet), micros));
            book.move(Kind.AVAILABLE.of("zone"), Kind.CREDIT.of("zone", "trial"), 2_500);
            new Postings(sql).post("deposits", "deposits", book);
        });
    }

    /** The node works for an hour with each finding, and then leaves. */
    @ParameterizedTest
    @CsvSource({
        "PASSING PASSING, 1800, 0",
        "DOUBTED PASSING, 1800, 0",
        "DOUBTED VOUCHED, 1800, 0",
        "PASSING DOUBTED, 0, 1800",
        "PASSING FAILING PASSING, 900, 1800",
        "PASSING PASSING PASSING FAILING, 900, 2700"
    })
    void onlyWhatWasHeldAtAFailureIsLost(String findings, long paid, long withheld) {
        for (String kind : findings.split(" ", -1)) {
            find(Finding.Kind.valueOf(kind), "");
            close("shop");
        }
        close();
        close();

        assertThat(List.of(held(), payable(), deducted(Reason.CHALLENGES))).containsExactly(0L, paid, withheld);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "10, 90"})
    void anInvitedNodeHasItsOwnShare(int percent, long held) {
        terms = new HoldbackTerms(100, percent, (int) HOUR);
        close("shop");

        assertThat(List.of(held(), payable())).containsExactly(held, 900 - held);
    }

    @Test
    void aLateClaimDoesNotEscapeAFailure() {
        List<Evidence> late = TestLedger.usage(0, List.of("shop"));
        find(Finding.Kind.PASSING, "");
        close();
        find(Finding.Kind.FAILING, "");
        find(Finding.Kind.UNSERVED, "shop");
        close();
        find(Finding.Kind.PASSING, "");
        late.forEach(new StoredEvidence(ledger)::add);
        close();

        assertThat(List.of(held(), payable(), deducted(Reason.CHALLENGES))).containsExactly(0L, 0L, 1800L);
        assertThat(credits("shop")).containsExactly(new Deductions.Credit("node-1", "challenges", 900));
    }

    @Test
    void aProjectGetsBackOnlyItsOwnPaymentsInTheirOwnForm() {
        find(Finding.Kind.PASSING, "");
        find(Finding.Kind.INTERRUPTED, "own");
        find(Finding.Kind.INTERRUPTED, "trial");
        close("shop", "own", "trial");

        assertThat(credits("own")).containsExactly(new Deductions.Credit("node-1", "downtime", 900));
        assertThat(book().balance(Kind.CREDIT.of("zone", "trial"))).isEqualTo(2_400);
        assertThat(held()).isEqualTo(900);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void moneyIsConservedAndPayableEarningsNeverFall(long seed) {
        Random random = new Random(seed);
        for (int step = 0; step < 30; step++) {
            long before = payable();
            terms = new HoldbackTerms(random.nextInt(101), random.nextInt(101), random.nextInt(5 * (int) HOUR));
            for (String project : List.of("shop", "own", "trial")) {
                Finding.Kind kind = List.of(Finding.Kind.values()).get(random.nextInt(Finding.Kind.values().length));
                find(kind == Finding.Kind.UNSERVED ? Finding.Kind.INTERRUPTED : kind, project);
            }
            close("shop", "own", "trial");

            Book book = book();
            long paid = ledger.read(sql -> sql.number("select sum(amount) from payment"));
            long refunded = ledger.read(sql -> sum(new PotWallets(sql).refunded()));
            assertThat(book.sum(Kind.EARNED, "")).isEqualTo(sum(book.spent())).isEqualTo(paid - refunded);
            assertThat(deducted(Reason.CHALLENGES) + deducted(Reason.DOWNTIME)).isEqualTo(refunded);
            assertThat(book.spent().values()).allMatch(spent -> spent >= 0);
            assertThat(payable()).isGreaterThanOrEqualTo(before);
        }
        assertThat(List.of(payable(), deducted(Reason.CHALLENGES), deducted(Reason.DOWNTIME)))
                .doesNotContain(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ledgerOfVersion5ReleasesWhatItHasHeldOnTime(boolean fromDump) {
        Path dump = store.folder.resolve("version-5-" + fromDump);
        store.database.write(sql -> sql.update("drop schema billing cascade; create schema billing"));
        new Schema(Ledger.SCHEMA.migrations().subList(0, 5), Ledger.SCHEMA.tables()).open(store.database, dump);
        store.database.write(sql -> {
            sql.update(
                    "insert into ledger (zone, closed_until, pot_version, hold_back_seconds) values ('test', ?, 2, 7200)",
                    START);
            sql.update("insert into held_earning values (?, ?, 700)", OPERATOR, START);
        });
        Ledger.SCHEMA.dump(store.database, dump);
        ledger = fromDump ? store.recreate(dump) : Ledger.open(store.database, TestLedger.ZONE, dump, Instant.EPOCH);

        close();
        assertThat(held()).isEqualTo(700);
        close();
        assertThat(held()).isZero();
    }

    private void find(Finding.Kind kind, String project) {
        new StoredEvidence(ledger).add(TestLedger.finding(hour, kind, project));
    }

    private void close(String... projects) {
        if (projects.length > 0) {
            TestLedger.usage(hour, List.of(projects)).forEach(new StoredEvidence(ledger)::add);
        }
        hour++;
        PriceList prices = new PriceList(TestLedger.PRICES.cap(), 1000, (int) HOUR, Map.of(), terms);
        PeriodClose close = new PeriodClose(ledger, new ZoneWallet("zone", false), _ -> Map.of());
        assertThat(close.closeNext(START + hour * HOUR, prices, FUNDS)).isTrue();
        assertThat(close.closeNext(START + hour * HOUR, prices, FUNDS)).isFalse();
    }

    private Book book() {
        return ledger.read(sql -> new Postings(sql).all());
    }

    private long held() {
        return ledger.read(sql -> new HeldEarnings(sql).byWallet().getOrDefault(OPERATOR, 0L));
    }

    private long payable() {
        return book().balance(Kind.EARNED.of(OPERATOR)) - held();
    }

    private long deducted(Reason reason) {
        return ledger.read(sql -> new Deductions(sql).ofOperator(OPERATOR, reason));
    }

    private List<Deductions.Credit> credits(String project) {
        return ledger.read(sql -> new Deductions(sql).ofProject(project, 0, Long.MAX_VALUE));
    }

    private static long sum(Map<String, Long> amounts) {
        return amounts.values().stream().mapToLong(Long::longValue).sum();
    }
}
