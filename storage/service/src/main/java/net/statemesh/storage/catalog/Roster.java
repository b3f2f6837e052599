// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.CopyPlacement;
import net.statemesh.block.catalog.Host;
import net.statemesh.block.catalog.VolumeState;

/**
 * The node reports and the controller's survey that a voter holds in memory. It is thread-safe. Reports are not
 * verified.
 */
final class Roster {
    /** The delay before a maintenance primary starts. A moving workload attaches sooner. */
    private static final long UNATTENDED_MILLIS = 5_000;

    /** The time that nodes get to reach a voter that has just started, which may be on a busy machine. */
    static final long FIRST_REPORT_MILLIS = 20_000;

    private static final NodeReport NOTHING = new NodeReport("", 0, 0, Map.of(), Set.of(), Map.of(), Map.of(), false);

    private record TimedReport(NodeReport report, long atMillis) {}

    private record Attended(long epoch, long atMillis) {}

    private final LongSupplier clockMillis;
    private final long startedAtMillis;
    private final TimedReport never;
    private final Map<String, TimedReport> nodes = new HashMap<>();
    private final Map<String, Attended> attended = new HashMap<>();
    private Question.Survey zone = new Question.Survey(Map.of());

    Roster(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
        startedAtMillis = clockMillis.getAsLong();
        never = new TimedReport(NOTHING, startedAtMillis - UNATTENDED_MILLIS);
    }

    synchronized void accept(String node, NodeReport report) {
        nodes.put(node, new TimedReport(report, clockMillis.getAsLong()));
    }

    synchronized void accept(Question.Survey survey) {
        zone = survey;
    }

    /** Returns whether the node has left the zone, so that its certificate must be rejected. */
    synchronized boolean isGone(String node) {
        return zone.complete() && !zone.nodes().containsKey(node);
    }

    /** Returns the nodes of these volumes, the voters, and all other nodes that have reported. */
    synchronized List<Host> hosts(List<VolumeState> all, List<String> voters) {
        nodes.keySet().removeIf(this::isGone);
        attended.keySet().retainAll(all.stream().map(VolumeState::id).collect(Collectors.toSet()));
        return Stream.concat(Stream.concat(nodes.keySet().stream(), voters.stream()), placed(all))
                .distinct()
                .sorted()
                .map(this::host)
                .toList();
    }

    /** Returns the changes of placement that these volumes need. */
    synchronized List<Command.Place> plan(List<VolumeState> volumes, Directory directory) {
        return placement(volumes, directory).stream()
                .flatMap(placement ->
                        volumes.stream().filter(this::knowsNodesOf).flatMap(volume -> placement.plan(volume).stream()))
                .toList();
    }

    /** A node that has not reached this voter yet looks away, although its replica may be in sync. */
    private boolean knowsNodesOf(VolumeState volume) {
        return clockMillis.getAsLong() - startedAtMillis >= FIRST_REPORT_MILLIS
                || volume.copies().placed().stream().allMatch(node -> nodes.containsKey(node) || isGone(node));
    }

    /** Returns empty while the zone has unvouched nodes and the controller has not said which they are. */
    synchronized Optional<CopyPlacement> placement(List<VolumeState> volumes, Directory directory) {
        return directory.hasUnvouchedNodes() && !isSurveyed()
                ? Optional.empty()
                : Optional.of(new CopyPlacement(hosts(volumes, List.of()), volumes, zone.lowestTiers()));
    }

    synchronized boolean isUnvouched(String node) {
        Question.Standing standing = zone.nodes().get(node);
        return standing != null && !standing.isVouched();
    }

    synchronized Map<String, NodeReport> reports() {
        return nodes.keySet().stream()
                .filter(node -> !host(node).isAway())
                .collect(Collectors.toMap(node -> node, node -> lastReport(node).report));
    }

    synchronized Map<String, String> addresses(List<VolumeState> volumes) {
        return placed(volumes)
                .distinct()
                .filter(nodes::containsKey)
                .collect(Collectors.toMap(
                        node -> node, node -> lastReport(node).report.address()));
    }

    /** Whether the controller's last survey lists a pod on this node that uses the volume. */
    synchronized boolean uses(String node, String volume) {
        return zone.users().getOrDefault(volume, Set.of()).contains(node);
    }

    synchronized boolean isSurveyed() {
        return zone.complete();
    }

    /** Whether the API has this volume, or the controller has not reported yet. */
    synchronized boolean mayExist(String volume) {
        return !isSurveyed() || zone.users().containsKey(volume);
    }

    /** Returns whether the volume has no primary and this is its first reachable node. */
    synchronized boolean isLeftTo(String node, VolumeState volume) {
        return isUnattended(volume)
                && volume.copies().placed().stream()
                        .filter(each -> !host(each).isAway())
                        .limit(1)
                        .anyMatch(node::equals);
    }

    synchronized boolean isUnattended(VolumeState volume) {
        long now = clockMillis.getAsLong();
        VolumeState.Term term = volume.term();
        Attended last = attended.get(volume.id());
        if (last == null
                || last.epoch != term.epoch()
                || (!host(term.head()).isAway()
                        && lastReport(term.head()).report.heads().containsKey(volume.id()))) {
            last = new Attended(term.epoch(), now);
            attended.put(volume.id(), last);
        }
        return term.epoch() == 0 || now - last.atMillis >= UNATTENDED_MILLIS;
    }

    private static Stream<String> placed(List<VolumeState> volumes) {
        return volumes.stream().flatMap(volume -> volume.copies().placed().stream());
    }

    private TimedReport lastReport(String node) {
        return nodes.getOrDefault(node, never);
    }

    private Host host(String node) {
        NodeReport report = lastReport(node).report;
        Question.Standing standing = zone.nodes()
                .getOrDefault(node, new Question.Standing(node, isGone(node) ? Host.Use.LEAVING : Host.Use.OPEN));
        long limitBytes = standing.isVouched() ? Long.MAX_VALUE : Math.max(0, standing.provenBytes());
        long usedBytes = Math.clamp(
                report.copies().values().stream().mapToLong(Long::longValue).sum(), 0, limitBytes);
        return new Host(
                node,
                standing.operator(),
                standing.use(),
                clockMillis.getAsLong() - lastReport(node).atMillis,
                Math.clamp(report.freeBytes(), 0, limitBytes - usedBytes),
                usedBytes,
                report.syncMicros(),
                report.failing(),
                standing.tier());
    }
}
