// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.nodes;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.Quantities;
import net.statemesh.api.node.NodeReputation;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.TrustTier;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.output.Table;
import net.statemesh.machine.Json;

/** Formats the reputation of nodes. Pure. */
final class ReputationTables {
    static final Listing<NodeReputation> NODES = new Listing<>(
            List.of(
                    Column.of("NAME", NodeReputation::name),
                    Column.of("TIER", ReputationTables::tier),
                    Column.of(
                            "OFFERED",
                            node -> size(
                                    node.offered().cpuMillis(), node.offered().memoryBytes())),
                    Column.of("PROVEN", node -> ifChallenged(node, size(node.proven()))),
                    Column.wide(
                            "DISK",
                            node -> ifChallenged(
                                    node, Sizes.binary(node.proven().diskBytes()))),
                    Column.wide(
                            "BANDWIDTH",
                            node -> ifChallenged(node, node.proven().bitsPerSecond() / 1_000_000 + " Mbit/s")),
                    Column.of("AVAILABILITY", node -> node.observed() ? percent(node.availability()) : "-"),
                    Column.of("PASSED", node -> ifChallenged(node, percent(node.passRate())))),
            NodeReputation::name,
            node -> Json.tree(node.brief()));

    private ReputationTables() {}

    static String tier(NodeReputation node) {
        return node.tier() + (node.failing() ? ",failing" : "");
    }

    /** Says why a node earns nothing, or not in full. */
    static Optional<String> failure(NodeReputation node) {
        if (node.failing()) {
            return Optional.of(node.name() + " is failing, so its earnings are withheld: " + node.failure());
        }
        if (node.tier().equals(TrustTier.VOUCHED.word())) {
            return Optional.empty();
        }
        if (node.challenges().isEmpty()) {
            return Optional.of(
                    node.name()
                            + " earns nothing before its first challenge, which starts when it is ready and no related node is being challenged");
        }
        return Optional.of(node.challenges().getLast())
                .filter(latest -> !latest.passed())
                .map(latest ->
                        node.name() + " earns no tower rewards until it passes a challenge: " + latest.message());
    }

    static List<String> challenges(NodeReputation node) {
        Table table = new Table("TIME", "RESULT", "ASKED", "PROVED", "MESSAGE");
        node.challenges()
                .forEach(each -> table.row(
                        Instant.ofEpochSecond(each.epochSecond()).toString(),
                        each.passed() ? "Passed" : "Failed",
                        size(each.asked()),
                        size(each.proved()),
                        each.message()));
        return table.lines(Integer.MAX_VALUE);
    }

    private static String ifChallenged(NodeReputation node, String text) {
        return node.challenges().isEmpty() ? "-" : text;
    }

    private static String size(NodeStanding.Capacity capacity) {
        return size(capacity.cpuMillis(), capacity.memoryBytes());
    }

    private static String size(long cpuMillis, long memoryBytes) {
        return Quantities.ofCpuMillis(cpuMillis) + " CPU, " + Sizes.binary(memoryBytes);
    }

    /** Rounds down, so that only a perfect record shows as 100%. */
    private static String percent(double share) {
        return BigDecimal.valueOf(share).movePointRight(2).setScale(2, RoundingMode.DOWN) + "%";
    }
}
