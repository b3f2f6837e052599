// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.api.volume.VolumeStatus.Phase;
import net.statemesh.block.catalog.CopyPlacement;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.head.HeadStatus;
import net.statemesh.storage.catalog.NodeReport;
import net.statemesh.storage.catalog.View;
import net.statemesh.volumes.backup.Backups;
import org.jspecify.annotations.Nullable;

/** Derives the status of a Volume from the catalog and the reports of the nodes. Pure. */
record VolumeHealth(VolumeState state, View zone, CopyPlacement placement) {
    /** Ends each message about missing disk space. */
    static final String PURGE_ADVICE =
            "Deleted stores hold space until they are erased: statemesh deleted list, and then statemesh deleted purge NAME. An administrator adds --all-projects";

    private static final int FULL_PERCENT = 95;

    /** Usage is rounded up to this many steps of the size, to limit status updates. */
    private static final int STEPS = 256;

    /** Builds the status. The complaint is the controller's error, or empty. */
    VolumeStatus status(
            String claim, String complaint, String source, String deletedAt, VolumeStatus.@Nullable Backup backup) {
        List<VolumeStatus.Snapshot> snapshots = state.snapshots().all().stream()
                .filter(each -> each.wasTaken() && !Backups.isTool(each.name()))
                .map(each -> new VolumeStatus.Snapshot(each.name(), time(each.takenAtMillis()), each.sizeBytes()))
                .toList();
        String message = Stream.of(complaint, trouble(), trust(), fullness(claim))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(". "));
        return new VolumeStatus(
                claim,
                deletedAt.isEmpty() ? phase() : Phase.DELETED,
                message,
                state.sizeBytes(),
                most(NodeReport::copies),
                most(NodeReport::filesBytes),
                usedOn(),
                state.copies().wanted(),
                copies(),
                snapshots,
                state.filling() ? source : "",
                time(state.scrubbedAtMillis()),
                deletedAt,
                backup,
                null,
                null,
                snapshotBytes());
    }

    /** Takes the lower median of the in-sync replicas, so that a single node cannot use up a customer's quota. */
    private long snapshotBytes() {
        long[] reported = state.copies().inStep().keySet().stream()
                .flatMap(node -> Stream.ofNullable(zone.reports().get(node)))
                .mapToLong(report -> report.snapshotBytes().getOrDefault(state.id(), 0L))
                .sorted()
                .toArray();
        return reported.length == 0 ? 0 : inSteps(reported[(reported.length - 1) / 2]);
    }

    String usedOn() {
        return head().filter(HeadStatus::writer).isPresent() ? state.term().head() : "";
    }

    private Phase phase() {
        long whole = copies().stream().filter(VolumeStatus.Copy::whole).count();
        if (state.copies().inStep().isEmpty()) {
            return Phase.PENDING;
        }
        if (failedMount().isPresent()) {
            return Phase.UNAVAILABLE;
        }
        if ((whole < 2 || lacksVouchedReplica())
                && head().filter(HeadStatus::serving).isEmpty()) {
            return Phase.UNAVAILABLE;
        }
        return whole < state.copies().wanted() || lacksVouchedReplica()
                ? Phase.DEGRADED
                : state.filling() ? Phase.FILLING : Phase.HEALTHY;
    }

    /** Only the node that has the volume now counts: a node that lost it to another one has a failed mount, too. */
    private Optional<String> failedMount() {
        return Optional.ofNullable(zone.reports().get(usedOn()))
                .map(report -> report.failedMounts().get(state.id()));
    }

    private String trouble() {
        if (failedMount().isPresent()) {
            return "its mount on " + usedOn() + " has failed because "
                    + failedMount().get()
                    + ". StateMesh's node agent restarts the containers on a new mount; under a kubelet, delete the pod";
        }
        List<String> facts = new ArrayList<>();
        copies().stream()
                .filter(copy -> !copy.whole())
                .forEach(copy -> facts.add("the replica on " + copy.node() + " is " + copy.state()));
        facts.addAll(placement.refusals(state).stream().limit(5).toList());
        String known = String.join("; ", facts);
        return switch (phase()) {
            case PENDING ->
                state.copies().placed().isEmpty()
                                && !facts.isEmpty()
                                && zone.hosts().size()
                                                - placement.refusals(state).size()
                                        < 2
                        ? VolumeStatus.NEEDS_SPACE + "two nodes: " + known + ". Request a smaller size, or add a node. "
                                + PURGE_ADVICE
                        : "";
            case UNAVAILABLE ->
                "reads and writes wait for two replicas: " + known
                        + ". Bring those nodes back, or free space on their disks. " + PURGE_ADVICE;
            case DEGRADED ->
                "it serves with fewer replicas than requested: " + known + ". A replica that returns catches up; after "
                        + Duration.ofMillis(CopyPlacement.PATIENCE_MILLIS).toMinutes()
                        + " minutes it is rebuilt on another node with free space";
            case HEALTHY, FILLING, DELETED -> "";
        };
    }

    private boolean lacksVouchedReplica() {
        return !state.copies().unvouched().isEmpty()
                && copies().stream()
                        .noneMatch(copy -> copy.whole() && state.copies().isVouched(copy.node()));
    }

    private String trust() {
        if (phase() == Phase.PENDING) {
            boolean onlyUnvouchedFit = state.copies().placed().isEmpty()
                    && !placement.hasVouchedCandidate(state)
                    && zone.hosts().stream().anyMatch(host -> !host.isVouched());
            return onlyUnvouchedFit ? VolumeStatus.NEEDS_SPACE + "a vouched node" : "";
        }
        if (lacksVouchedReplica()) {
            return "no replica on a vouched node is in sync, and every write must reach a vouched node";
        }
        List<String> belowTier = placement.belowTier(state);
        return belowTier.isEmpty()
                ? ""
                : "its replicas on " + String.join(", ", belowTier)
                        + " are below the project's lowest trust tier, and stay until at least two others are in sync";
    }

    private String fullness(String claim) {
        long percent = 100 * most(NodeReport::filesBytes) / state.sizeBytes();
        return percent < FULL_PERCENT
                ? ""
                : "it is " + percent + " % full: statemesh volumes resize " + claim + " "
                        + Quantities.ofBytes(2 * state.sizeBytes());
    }

    private List<VolumeStatus.Copy> copies() {
        return state.copies().placed().stream().sorted().map(this::copy).toList();
    }

    private VolumeStatus.Copy copy(String node) {
        NodeReport report = zone.reports().get(node);
        if (report == null) {
            return new VolumeStatus.Copy(node, false, "missing, its node does not respond", 0);
        }
        Optional<String> trouble = head().map(head -> head.troubles().get(node));
        boolean isWhole = trouble.isEmpty() && state.copies().inStep().containsKey(node);
        String words = isWhole
                ? state.copies().leaving().contains(node) ? "in sync, and moving to another node" : "in sync"
                : trouble.map(why -> "failing, " + why)
                        .or(() -> head().filter(head -> head.joining().contains(node))
                                .map(head -> "being rebuilt, " + head.rebuiltPercent() + " %"))
                        .orElse("behind");
        return new VolumeStatus.Copy(node, isWhole, words, report.syncMicros());
    }

    private Optional<HeadStatus> head() {
        return Optional.ofNullable(zone.reports().get(state.term().head()))
                .map(report -> report.heads().get(state.id()));
    }

    private long most(Function<NodeReport, Map<String, Long>> figure) {
        return inSteps(zone.reports().values().stream()
                .mapToLong(report -> figure.apply(report).getOrDefault(state.id(), 0L))
                .max()
                .orElse(0));
    }

    private long inSteps(long bytes) {
        long step = state.sizeBytes() / STEPS;
        return step * Math.ceilDiv(bytes, step);
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
