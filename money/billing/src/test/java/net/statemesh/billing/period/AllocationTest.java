// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.period;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import net.statemesh.api.price.Meter;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Book;
import net.statemesh.billing.ledger.FundingState;
import net.statemesh.billing.ledger.Holds;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.metering.rating.ChargeLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AllocationTest {
    private static final ZoneWallet ZONE = new ZoneWallet("zone", false);

    private static BilledProject project(String wallet) {
        return new BilledProject(
                "uid", "shop", 0, 0, wallet, 0, OptionalLong.empty(), 0, false, 0, FundingState.FUNDED, 0);
    }

    private static ChargeLine line(String node, long micros) {
        return new ChargeLine("shop", "web", node, node, Meter.CPU, 1, micros, micros, micros / 10);
    }

    private static Book funded(String wallet, long micros) {
        Book book = new Book();
        book.move(Kind.DEPOSITS.of(wallet), Kind.AVAILABLE.of(wallet), micros);
        return book;
    }

    private static Allocation.Result charge(Book book, String wallet, List<ChargeLine> lines) {
        Allocation allocation = new Allocation(book, ZONE, key -> key, Allowances.unlimited());
        allocation.charge(project(wallet), Long.MAX_VALUE, 0, lines, FormerPayers.NONE);
        return allocation.finish();
    }

    @Test
    void whatIsCollectedIsPaidOutToTheUnit() {
        for (int seed = 0; seed < 10_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            long scale = 1L << random.nextInt(3, 50);
            long funds = random.nextLong(4 * scale);
            Book book = funded("ada", funds);
            new Holds(book, ZONE).raise(project("ada"), random.nextLong(scale));
            List<ChargeLine> lines = random.longs(random.nextInt(1, 8), -scale / 8, scale)
                    .mapToObj(micros -> line("node" + micros % 3, micros))
                    .toList();

            Allocation.Result result = charge(book, "ada", lines);

            long expected = Math.clamp(
                    lines.stream().mapToLong(ChargeLine::chargeMicros).sum(), 0, funds);
            assertThat(new long[] {
                        book.spent().getOrDefault("ada", 0L),
                        book.sum(Kind.EARNED, ""),
                        result.charges().stream()
                                .mapToLong(Allocation.Charge::paidMicros)
                                .sum()
                    })
                    .as("seed %d", seed)
                    .containsOnly(expected);
            assertThat(result.charges())
                    .allMatch(each -> each.paidMicros() >= 0
                            && each.paidMicros() <= Math.max(0, each.line().chargeMicros()));
        }
    }

    @Test
    void operatorsAndTheZoneShareAShortfall() {
        Book book = funded("ada", 200);
        charge(book, "ada", List.of(line("a", 100), line("b", 300)));

        assertThat(Stream.of("a", "b", "zone").map(wallet -> book.balance(Kind.EARNED.of(wallet))))
                .containsExactly(45L, 135L, 20L);
    }

    @Test
    void aWalletPaysNoMoreThanItsAllowanceAndAWithdrawalPaysLast() {
        Book book = funded("ada", 1000);
        book.move(Kind.AVAILABLE.of("ada"), Kind.WITHDRAWING.of("ada"), 900);
        new Holds(book, ZONE).raise(project("ada"), 50);
        Allowances allowances = new Allowances(_ -> 250);
        Allocation allocation = new Allocation(book, ZONE, key -> key, allowances);

        allocation.charge(project("ada"), Long.MAX_VALUE, 0, List.of(line("a", 400)), FormerPayers.NONE);
        allocation.finish();

        assertThat(book.sum(Kind.EARNED, "")).isEqualTo(250);
        assertThat(book.balance(Kind.WITHDRAWING.of("ada"))).isEqualTo(750);
        assertThat(allowances.refusedProjects()).containsExactly("uid");
        assertThat(allowances.overLimit(_ -> 399)).containsExactly("ada");
        assertThat(allowances.overLimit(_ -> 400)).isEmpty();
    }

    @Test
    void unlinkingDoesNotEscapeTheOpenPeriod() {
        Book book = funded("ada", 1000);
        new Holds(book, ZONE).raise(project("ada"), 200);
        charge(book, "", List.of(line("a", 100)));
        new Holds(book, ZONE).renew(project(""), 3600, 3600, List.of());

        assertThat(book.balance(Kind.AVAILABLE.of("ada"))).isEqualTo(900);
    }

    @ParameterizedTest
    @CsvSource({
        // credit, the former wallet's funds, whether it pays only from its hold of 100, and what each wallet pays
        "0, 1000, false, 700, 300",
        "250, 1000, false, 450, 300",
        "800, 1000, false, 0, 200",
        "0, 500, false, 500, 500",
        "0, 1000, true, 100, 900"
    })
    void theFormerWalletPaysForItsTime(long credit, long funds, boolean isHeldOnly, long byFormer, long byPresent) {
        Book book = funded("ada", funds);
        book.move(Kind.DEPOSITS.of("eve"), Kind.HELD.of("eve", "uid"), 2000);
        book.move(Kind.DEPOSITS.of("zone"), Kind.CREDIT.of("zone", "uid"), credit);
        book.move(Kind.AVAILABLE.of("ada"), Kind.HELD.of("ada", "uid"), 100);
        FormerPayers former = new FormerPayers(List.of(new FormerPayers.Term("ada", isHeldOnly, 700)), 0, Map.of());

        Allocation allocation = new Allocation(book, ZONE, key -> key, Allowances.unlimited());
        allocation.charge(project("eve"), Long.MAX_VALUE, 0, List.of(line("a", 1000)), former);
        allocation.finish();

        assertThat(book.spent()).containsEntry("ada", byFormer).containsEntry("eve", byPresent);
        assertThat(book.sum(Kind.EARNED, "")).isEqualTo(1000);
    }

    @Test
    void negativeAdjustmentBecomesACredit() {
        Book book = funded("zone", 1000);
        charge(book, "ada", List.of(line("a", -30)));

        assertThat(book.sum(Kind.CREDIT, "uid")).isEqualTo(30);
    }
}
