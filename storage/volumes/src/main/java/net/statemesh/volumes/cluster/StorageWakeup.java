// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import net.statemesh.block.catalog.Catalog;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.CopyPlacement;
import net.statemesh.block.catalog.Host;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.storage.catalog.Question.Standing;
import net.statemesh.storage.catalog.View;

/**
 * Chooses the nodes that must start their storage service. It wakes one node for each replica in the zone, so that
 * replicas spread as if all services ran, and a few spares. A node's disk is unknown while it sleeps, so the number
 * doubles while a volume fits on no further node. Thread-safe.
 */
final class StorageWakeup {
    /** Another node is woken in place of one whose service is silent for this long. */
    static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** Enough for a rebuild, or for the next volume, to begin at once. */
    private static final int SPARE_NODES = 3;

    /** Unavailable nodes are woken up to this number, so that a volume's status can say why it has no place. */
    private static final int MIN_NODES = 3;

    private record Request(VolumeState volume, long atMillis) {}

    private final InstantSource clock;
    private final Predicate<String> isDead;
    private final Map<String, Request> waiting = new HashMap<>();
    private final Map<String, Long> silentSinceMillis = new HashMap<>();
    private final Set<String> started = new HashSet<>();
    private Set<String> woken = Set.of();
    private Map<String, Standing> nodes = Map.of();
    private View zone = new View(0, List.of(), Map.of(), List.of(), List.of(), Map.of());
    private Map<String, Host.Tier> lowestTiers = Map.of();
    private long surveyedAtMillis;

    StorageWakeup(InstantSource clock, Predicate<String> isDead) {
        this.clock = clock;
        this.isDead = isDead;
    }

    synchronized void observe(Map<String, Standing> standings) {
        nodes = standings;
    }

    synchronized void allow(Map<String, Host.Tier> tiers) {
        lowestTiers = tiers;
    }

    /** Time passes only here, so that nodes do not time out while the catalog is down. */
    synchronized void observe(View survey) {
        zone = survey;
        surveyedAtMillis = clock.millis();
        waiting.values().removeIf(each -> zone.find(each.volume.id()).isPresent() || hasTimedOut(each.atMillis));
        silentSinceMillis.keySet().retainAll(woken);
        silentSinceMillis.keySet().removeAll(zone.reports().keySet());
        woken.forEach(node -> silentSinceMillis.putIfAbsent(node, surveyedAtMillis));
        started.addAll(zone.reports().keySet());
        started.retainAll(woken);
    }

    /** Records that the volume needs nodes, and returns whether they have started. */
    synchronized boolean requestNodes(Command.Create create) {
        VolumeState volume = new Catalog(List.of()).apply(create, 1).orElseThrow();
        waiting.put(volume.id(), new Request(volume, clock.millis()));
        return choose(replicas(volumes()), List.of(volume)).stream()
                .filter(this::isAvailable)
                .allMatch(this::hasStarted);
    }

    /** Adds the nodes that volumes need to those that are woken already or for another reason. */
    synchronized SortedSet<String> wake(Set<String> others) {
        woken = Set.copyOf(others);
        SortedSet<String> all = new TreeSet<>(others);
        List<VolumeState> volumes = volumes();
        volumes.forEach(volume -> all.addAll(volume.copies().placed()));
        if (!volumes.isEmpty()) {
            all.addAll(choose(replicas(volumes) + SPARE_NODES, volumes));
        }
        woken = Set.copyOf(all);
        return all;
    }

    private List<VolumeState> volumes() {
        List<VolumeState> all = new ArrayList<>(zone.volumes());
        waiting.values().forEach(each -> all.add(each.volume));
        return all;
    }

    private static long replicas(List<VolumeState> volumes) {
        return volumes.stream().mapToLong(volume -> volume.copies().wanted()).sum();
    }

    /** Chooses separately for each tier that the volumes allow. Every volume needs a vouched node. */
    private List<String> choose(long count, List<VolumeState> volumes) {
        Set<Host.Tier> tiers = EnumSet.of(Host.Tier.VOUCHED);
        volumes.forEach(volume -> tiers.add(lowestTiers.getOrDefault(volume.id(), Host.Tier.VOUCHED)));
        return tiers.stream()
                .flatMap(tier -> choose(count, volumes, tier).stream())
                .toList();
    }

    /** Takes the nodes of all operators in turn, and prefers those that run or are starting. */
    private List<String> choose(long count, List<VolumeState> volumes, Host.Tier lowest) {
        Comparator<String> availableFirst = Comparator.comparing(node -> !isAvailable(node));
        List<Map.Entry<String, Standing>> ranked = new ArrayList<>(nodes.entrySet());
        ranked.removeIf(each -> !each.getValue().tier().isAtLeast(lowest));
        ranked.sort(Map.Entry.comparingByKey(availableFirst
                .thenComparing(node -> !hasStarted(node))
                .thenComparing(node -> !woken.contains(node))
                .thenComparing(Comparator.naturalOrder())));
        Map<String, Integer> ofOperator = new HashMap<>();
        Map<String, Integer> turn = new HashMap<>();
        ranked.forEach(
                each -> turn.put(each.getKey(), ofOperator.merge(each.getValue().operator(), 1, Integer::sum)));
        List<String> available =
                ranked.stream().map(Map.Entry::getKey).filter(this::isAvailable).toList();
        long running = available.stream().filter(zone.reports()::containsKey).count();
        long wanted = count < available.size() && lacksNodes(volumes) ? Math.max(count, 2 * running) : count;
        return ranked.stream()
                .map(Map.Entry::getKey)
                .sorted(availableFirst.thenComparing(turn::get))
                .limit(Math.min(wanted, Math.max(available.size(), MIN_NODES)))
                .toList();
    }

    /** Returns whether the running nodes cannot take the missing replicas of a volume, or else one for a rebuild. */
    private boolean lacksNodes(List<VolumeState> volumes) {
        CopyPlacement placement = new CopyPlacement(zone.hosts(), zone.volumes(), lowestTiers);
        return volumes.stream().anyMatch(volume -> {
            int placed = volume.copies().placed().size();
            int accepting =
                    zone.hosts().size() - placed - placement.refusals(volume).size();
            return accepting < Math.max(1, volume.copies().wanted() - placed) || !placement.hasVouchedCandidate(volume);
        });
    }

    private boolean isAvailable(String node) {
        Standing standing = nodes.get(node);
        return standing != null
                && standing.use() == Host.Use.OPEN
                && (standing.isVouched() || standing.provenBytes() > 0)
                && !isDead.test(node)
                && !hasTimedOut(silentSinceMillis.getOrDefault(node, surveyedAtMillis));
    }

    /** Only the first start counts, so that a service that keeps failing cannot delay every new volume. */
    private boolean hasStarted(String node) {
        return started.contains(node) || zone.reports().containsKey(node);
    }

    private boolean hasTimedOut(long sinceMillis) {
        return surveyedAtMillis - sinceMillis > START_TIMEOUT.toMillis();
    }
}
