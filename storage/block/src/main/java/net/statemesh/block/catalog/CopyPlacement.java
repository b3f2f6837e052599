// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.block.catalog.VolumeState.Copies;

/**
 * Chooses the nodes for volume replicas. Volumes are thin-provisioned, but placement reserves their full size, so that
 * customers cannot overfill a disk. Snapshots are not reserved. Each planning round needs a new instance. {@link #plan}
 * must not overlap other calls.
 *
 * <p>Replicas go only to nodes of the volume's lowest tier or higher, and one of them is always on a vouched node.
 */
public final class CopyPlacement {
    /** How long to wait for an unreachable node while writes continue. Catching up is far cheaper than a rebuild. */
    public static final long PATIENCE_MILLIS = 10 * 60_000;

    /** Each replica needs a thread, files and a few MiB of heap. */
    private static final int MAX_COPIES_PER_NODE = 200;

    private static final double MAX_RESERVED_RATIO = 0.8;
    private static final double MAX_USED_RATIO = 0.9;

    private final Map<String, Host> hosts = new TreeMap<>();
    private final Map<String, Long> reservedBytes = new HashMap<>();
    private final Map<String, Integer> copiesOn = new HashMap<>();
    private final Set<String> shedding = new HashSet<>();
    private final Map<String, Host.Tier> lowestTiers;

    public CopyPlacement(List<Host> all, List<VolumeState> volumes) {
        this(all, volumes, Map.of());
    }

    /** @param lowestTiers by volume; a volume without an entry needs vouched nodes */
    public CopyPlacement(List<Host> all, List<VolumeState> volumes, Map<String, Host.Tier> lowestTiers) {
        this.lowestTiers = lowestTiers;
        all.forEach(host -> hosts.put(host.name(), host));
        for (VolumeState volume : volumes) {
            volume.copies().placed().forEach(node -> reserve(node, volume));
            shedding.addAll(volume.copies().leaving());
        }
    }

    /**
     * Returns the change that this volume needs, unless fewer than two nodes would hold it. Later calls account for it.
     */
    public Optional<Command.Place> plan(VolumeState volume) {
        Copies copies = volume.copies();
        List<String> placed = new ArrayList<>(copies.placed());
        List<String> leaving = new ArrayList<>(copies.leaving());
        // Until enough replicas are in sync, writes may need even a stale one.
        if (copies.inStep().keySet().stream().anyMatch(copies::isVouched)) {
            placed.removeIf(node -> leaving.contains(node)
                    && !copies.inStep().containsKey(node)
                    && copies.inStep().size() >= copies.neededWithout(node));
            leaving.retainAll(placed);
        }
        for (String node : List.copyOf(placed)) {
            if (!leaving.contains(node)
                    && (needsReplacement(node, volume, placed)
                            || staying(placed, leaving).noneMatch(Host::isVouched))
                    && replace(volume, node, placed, leaving)) {
                leaving.add(node);
                shedding.add(node);
            }
        }
        // A node below the tier may know the key, so the volume rather continues with two replicas.
        for (String node : belowTier(volume)) {
            if (placed.contains(node) && !leaving.contains(node) && placed.size() - leaving.size() > 2) {
                leaving.add(node);
            }
        }
        boolean found = true;
        while (found && placed.size() - leaving.size() < copies.wanted()) {
            found = replace(volume, "", placed, leaving);
        }
        List<String> unvouched =
                placed.stream().filter(node -> isUnvouched(node, copies)).toList();
        boolean isSame = placed.equals(copies.placed())
                && leaving.equals(copies.leaving())
                && unvouched.equals(copies.unvouched());
        return isSame || placed.size() < 2
                ? Optional.empty()
                : Optional.of(new Command.Place(volume.id(), volume.revision(), placed, leaving, unvouched));
    }

    /** A node that has left the zone has no tier any more, so it keeps the recorded one. */
    private boolean isUnvouched(String node, Copies copies) {
        Host host = hosts.get(node);
        boolean wasUnvouched = copies.unvouched().contains(node);
        return host == null ? wasUnvouched : !host.isVouched() || (wasUnvouched && host.use() == Host.Use.LEAVING);
    }

    private Stream<Host> staying(List<String> placed, List<String> leaving) {
        return placed.stream()
                .filter(node -> !leaving.contains(node))
                .flatMap(node -> Stream.ofNullable(hosts.get(node)));
    }

    private boolean isAllowed(Host host, VolumeState volume) {
        return host.tier().isAtLeast(lowestTiers.getOrDefault(volume.id(), Host.Tier.VOUCHED));
    }

    /** Returns the nodes that have a replica although their tier is too low for the volume. */
    public List<String> belowTier(VolumeState volume) {
        return staying(volume.copies().placed(), List.of())
                .filter(host -> !isAllowed(host, volume))
                .map(Host::name)
                .toList();
    }

    /** Returns whether a vouched node could take a further replica. */
    public boolean hasVouchedCandidate(VolumeState volume) {
        return hosts.values().stream()
                .anyMatch(host -> host.isVouched()
                        && !volume.copies().placed().contains(host.name())
                        && refusal(host, volume).isEmpty());
    }

    private boolean needsReplacement(String node, VolumeState volume, List<String> placed) {
        Host host = hosts.get(node);
        if (host == null
                || host.silentMillis() > PATIENCE_MILLIS
                || host.use() == Host.Use.LEAVING
                || !isAllowed(host, volume)
                || host.failing().contains(volume.id())) {
            return true;
        }
        if (host.isAway()) {
            List<Host> reachable =
                    staying(placed, List.of()).filter(each -> !each.isAway()).toList();
            // Writes wait for two replicas, of which one is on a vouched node.
            return reachable.size() == 1
                    || (host.isVouched()
                            && !reachable.isEmpty()
                            && reachable.stream().noneMatch(Host::isVouched));
        }
        boolean exceedsProof = !host.isVouched() && reserved(host) > host.roomBytes();
        return (exceedsProof || host.copiesBytes() > MAX_USED_RATIO * host.roomBytes()) && !shedding.contains(node);
    }

    /** @param replaced the node that is about to leave, or empty for an additional replica */
    private boolean replace(VolumeState volume, String replaced, List<String> placed, List<String> leaving) {
        boolean keepsVouched = staying(placed, leaving)
                .anyMatch(host ->
                        host.isVouched() && !host.isAway() && !host.name().equals(replaced));
        Set<String> operators = placed.stream()
                .map(hosts::get)
                .filter(Objects::nonNull)
                .map(Host::operator)
                .collect(Collectors.toSet());
        Optional<Host> best = hosts.values().stream()
                .filter(host -> !placed.contains(host.name()) || leaving.contains(host.name()))
                .filter(host -> keepsVouched || host.isVouched())
                .filter(host -> refusal(host, volume).isEmpty())
                .min(Comparator.comparing((Host host) -> operators.contains(host.operator()))
                        .thenComparingDouble(host -> (double) reserved(host) / host.roomBytes()));
        best.ifPresent(host -> {
            if (!leaving.remove(host.name())) {
                placed.add(host.name());
                reserve(host.name(), volume);
            }
        });
        return best.isPresent();
    }

    /** Explains why other nodes cannot take a replica. */
    public List<String> refusals(VolumeState volume) {
        return hosts.values().stream()
                .filter(host -> !volume.copies().placed().contains(host.name()))
                .sorted(Comparator.comparing(Host::tier).reversed())
                .flatMap(host -> refusal(host, volume).stream())
                .toList();
    }

    /** Explains which of the volume's reachable nodes cannot reserve this size. */
    public List<String> refusalsToGrow(VolumeState volume, long sizeBytes) {
        return volume.copies().placed().stream()
                .map(hosts::get)
                .filter(host -> host != null && !host.isAway())
                .flatMap(host -> lackOfCapacity(host, sizeBytes - volume.sizeBytes()).stream())
                .toList();
    }

    private Optional<String> refusal(Host host, VolumeState volume) {
        if (!isAllowed(host, volume)) {
            return Optional.of(host.name() + " is below the project's lowest trust tier");
        }
        if (host.isAway()) {
            return Optional.of(host.name() + " does not respond");
        }
        if (host.use() != Host.Use.OPEN) {
            return Optional.of(host.name() + " does not accept new replicas");
        }
        if (host.failing().contains(volume.id()) || host.copiesBytes() > MAX_RESERVED_RATIO * host.roomBytes()) {
            return Optional.of(host.name() + " has a full or failing disk");
        }
        if (copiesOn.getOrDefault(host.name(), 0) >= MAX_COPIES_PER_NODE) {
            return Optional.of(host.name() + " has " + MAX_COPIES_PER_NODE + " replicas, which is the maximum");
        }
        if (volume.copies().fast() && !host.isFast()) {
            return Optional.of(host.name() + " syncs in " + host.syncMicros() + " µs, and fast is "
                    + Host.FAST_SYNC_MICROS + " or less");
        }
        return lackOfCapacity(host, volume.sizeBytes());
    }

    private Optional<String> lackOfCapacity(Host host, long bytes) {
        long left = Math.max(0, (long) (MAX_RESERVED_RATIO * host.roomBytes()) - reserved(host));
        return bytes <= left ? Optional.empty() : Optional.of(host.name() + " can promise " + (left >> 20) + "Mi more");
    }

    private void reserve(String node, VolumeState volume) {
        reservedBytes.merge(node, volume.sizeBytes(), Long::sum);
        copiesOn.merge(node, 1, Integer::sum);
    }

    private long reserved(Host host) {
        return reservedBytes.getOrDefault(host.name(), 0L);
    }
}
