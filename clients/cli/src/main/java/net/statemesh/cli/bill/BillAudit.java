// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.evm.type.Address;
import net.statemesh.machine.Json;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.rating.Audit;
import net.statemesh.metering.rating.ChargeLine;
import net.statemesh.metering.rating.Rounding;
import net.statemesh.payments.contract.PostedRoot;
import net.statemesh.payments.tree.Leaves;

/**
 * Checks what the billing service reports against the usage records and the chain, without I/O. An instance accumulates
 * one project's periods: check each once, and then the root. Only the records of nodes are signed; those of the master
 * and routers, and the fee, are trusted.
 */
final class BillAudit {
    private static final int MAX_DIFFERENCES = 10;

    private final String project;
    private final List<JsonNode> payments = new ArrayList<>();
    private final Set<String> signedRecords = new HashSet<>();
    private long chargeMicros;

    /** What a wallet has spent according to the chain, and the part of it that the checked periods explain. */
    record Settled(String wallet, long spentMicros, long verifiedMicros) {}

    BillAudit(String project) {
        this.project = project;
    }

    long chargeMicros() {
        return chargeMicros;
    }

    int signedRecords() {
        return signedRecords.size();
    }

    /** Throws unless the period's lines follow from its evidence, and its payments do not exceed its charges. */
    void checkPeriod(JsonNode period) {
        List<Evidence> evidence = List.of(Json.standard().convertValue(period.path("evidence"), Evidence[].class));
        long from = seconds(period, "from");
        long to = seconds(period, "to");
        Rounding rounding = period.path("hourlyRounding").asBoolean() ? Rounding.of(from, to) : Rounding.DOWN;
        Set<ChargeLine> recomputed = new LinkedHashSet<>(
                Audit.recompute(from, to, period.path("feeBasisPoints").asInt(), rounding, evidence));
        List<StatementLine> lines = StatementLine.in(period);
        Set<ChargeLine> billed = StatementLine.summed(
                        lines,
                        line -> List.of(line.workload(), line.node(), line.nodeKey(), line.meter(), line.priceNanos()))
                .stream()
                .filter(line -> line.quantity() != 0 || line.chargeMicros() != 0)
                .map(line -> new ChargeLine(
                        project,
                        line.workload(),
                        line.node(),
                        line.nodeKey(),
                        line.meter(),
                        line.priceNanos(),
                        line.quantity(),
                        line.chargeMicros(),
                        line.feeMicros()))
                .collect(Collectors.toSet());
        String name = "The period from " + period.path("from").asText();
        if (!billed.equals(recomputed)) {
            throw mismatch(
                    name + " does not match its usage records.",
                    Stream.concat(only("billed", billed, recomputed), only("recomputed", recomputed, billed))
                            .toList());
        }
        long paid = period.path("payments")
                .valueStream()
                .mapToLong(payment -> payment.path("micros").asLong())
                .sum();
        long charged = lines.stream()
                .mapToLong(line -> Math.max(0, line.chargeMicros()))
                .sum();
        if (paid > charged) {
            throw mismatch(
                    name + " took " + Amounts.format(paid) + " for charges of " + Amounts.format(charged) + ".",
                    List.of());
        }
        period.path("payments").forEach(payments::add);
        evidence.stream().filter(Evidence::comesFromNode).map(Evidence::id).forEach(signedRecords::add);
        chargeMicros += billed.stream().mapToLong(ChargeLine::chargeMicros).sum();
    }

    /**
     * Throws unless the root commits to what the ledger says that the project's wallets had spent by then.
     *
     * @param reported the ledger's totals at the end of the root's period
     */
    List<Settled> checkRoot(PostedRoot root, Leaves leaves, JsonNode reported) {
        if (!leaves.root().equals(root.root())) {
            throw mismatch(
                    "The published leaves do not belong to the root " + root.root() + " on the chain.", List.of());
        }
        long spent = leaves.sum(Leaves.Kind.SPENT) - leaves.sum(Leaves.Kind.REFUNDED);
        long earned = leaves.sumCredited();
        long declared = leaves.pot().version() == 1 ? root.earnedMicros() : earned;
        if (spent != earned || earned != declared) {
            throw mismatch(
                    "The sums of the root " + root.root() + " differ.",
                    List.of(
                            "spent in its leaves: " + Amounts.format(spent),
                            "earned in its leaves: " + Amounts.format(earned),
                            "earned on the chain: " + Amounts.format(declared)));
        }
        Map<String, Long> totals = byWallet(reported.valueStream(), "micros");
        Map<String, Long> former = byWallet(reported.valueStream(), "formerMicros");
        Map<String, Long> verified =
                byWallet(payments.stream().filter(payment -> seconds(payment, "booked") <= root.periodEnd()), "micros");
        return Stream.concat(totals.keySet().stream(), verified.keySet().stream())
                .distinct()
                .map(wallet -> {
                    long total = totals.getOrDefault(wallet, 0L);
                    long paid = verified.getOrDefault(wallet, 0L);
                    // The zone's former pot may have paid for some of the checked periods.
                    Settled settled = new Settled(
                            wallet, leaves.total(Address.ofHex(wallet), Leaves.Kind.SPENT), Math.min(paid, total));
                    long inLedger = Math.max(total, paid - former.getOrDefault(wallet, 0L));
                    if (settled.spentMicros() != inLedger) {
                        throw mismatch(
                                "The wallet " + wallet + " has spent " + Amounts.format(settled.spentMicros())
                                        + " on the chain, but " + Amounts.format(inLedger) + " in the ledger.",
                                List.of("root " + root.root()));
                    }
                    return settled;
                })
                .toList();
    }

    private static Map<String, Long> byWallet(Stream<JsonNode> amounts, String field) {
        return amounts.collect(Collectors.toMap(
                each -> each.path("wallet").asText(), each -> each.path(field).asLong(), Math::addExact, TreeMap::new));
    }

    private static Stream<String> only(String label, Set<ChargeLine> lines, Set<ChargeLine> others) {
        return lines.stream()
                .filter(line -> !others.contains(line))
                .limit(MAX_DIFFERENCES)
                .map(line -> label + ": " + Amounts.format(line.chargeMicros()) + " for "
                        + line.meter().units(line.quantity()) + " "
                        + line.meter().unit() + " of " + line.meter().word() + ", " + line.workload() + " on "
                        + line.node());
    }

    static long seconds(JsonNode document, String field) {
        return Instant.parse(document.path(field).asText()).getEpochSecond();
    }

    private static StateMeshException mismatch(String sentence, List<String> evidence) {
        return new StateMeshException(
                BillingErrors.MISMATCH,
                sentence,
                evidence,
                List.of(
                        "send this output to the zone administrator",
                        "a root that is still pending can be disputed: statemesh settlement status"));
    }
}
