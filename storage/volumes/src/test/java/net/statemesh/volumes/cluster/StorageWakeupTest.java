// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.block.catalog.Catalog;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.CopyPlacement;
import net.statemesh.block.catalog.Host;
import net.statemesh.storage.catalog.NodeReport;
import net.statemesh.storage.catalog.Question.Standing;
import net.statemesh.storage.catalog.View;
import org.junit.jupiter.api.Test;

class StorageWakeupTest {
    private static final long GIB = 1L << 30;
    private static final int MAX_TURNS = 500;
    private static final NodeReport REPORT = new NodeReport("", 0, 0, Map.of(), Set.of(), Map.of(), Map.of(), false);

    private final Map<String, Standing> nodes = new TreeMap<>();
    private final Map<String, Long> diskBytes = new HashMap<>();
    private final Set<String> dead = new HashSet<>();
    private final Set<String> broken = new HashSet<>();
    private final Set<String> running = new TreeSet<>();
    private final Catalog catalog = new Catalog(List.of());
    private Set<String> woken = new TreeSet<>();
    private Instant now = Instant.EPOCH;
    private StorageWakeup wakeup = controller();

    @Test
    void zoneWithoutVolumesWakesNoNode() {
        zoneOf(100);
        settle();
        assertThat(woken).isEmpty();
    }

    @Test
    void firstVolumeWaitsForTheSlowestOfItsNodes() {
        zoneOf(3);
        turn();
        assertThat(wakeup.requestNodes(volume("a", 1))).isFalse();
        turn();
        assertThat(woken).hasSize(3);
        turn();
        turn();
        assertThat(running).hasSize(2);
        assertThat(wakeup.requestNodes(volume("a", 1))).isFalse();
        turn();
        assertThat(wakeup.requestNodes(volume("a", 1))).isTrue();
    }

    @Test
    void oneVolumeWakesItsNodesAndSparesForTheNext() {
        zoneOf(100);
        assertThat(create(volume("a", 1))).hasSize(3);
        settle();
        assertThat(woken).hasSize(6);
        assertThat(wakeup.requestNodes(volume("b", 1))).isTrue();
    }

    @Test
    void volumesThatArriveTogetherDoNotShareNodes() {
        zoneOf(100);
        List<Command.Create> volumes =
                IntStream.range(0, 5).mapToObj(i -> volume("v" + i, 1)).toList();
        turn();
        volumes.forEach(wakeup::requestNodes);
        assertThat(volumes.stream().flatMap(volume -> create(volume).stream()))
                .hasSize(15)
                .doesNotHaveDuplicates();
        settle();
        assertThat(woken).hasSize(18);
    }

    @Test
    void runningNodesOfOneOperatorDoNotGetAllReplicas() {
        zoneOf(20);
        IntStream.range(0, 18).forEach(i -> nodes.put(name(i), new Standing("large", Host.Use.OPEN)));
        IntStream.range(0, 10).forEach(i -> woken.add(name(i)));
        settle();
        assertThat(create(volume("a", 1))).contains(name(18), name(19));
        assertThat(woken).hasSize(12);
    }

    @Test
    void unvouchedNodesWakeOnlyForVolumesThatAllowThem() {
        zoneOf(20);
        IntStream.range(0, 17)
                .forEach(i -> nodes.put(name(i), new Standing(name(i), Host.Use.OPEN, Host.Tier.MEASURED, 100 * GIB)));
        create(volume("a", 1));
        settle();
        assertThat(woken).containsExactlyInAnyOrder(name(17), name(18), name(19));
        wakeup.allow(Map.of("a", Host.Tier.MEASURED));
        settle();
        assertThat(woken).hasSize(6);
    }

    @Test
    void moreNodesWakeUntilALargeVolumeFits() {
        zoneOf(100);
        List<String> large = List.of(name(9), name(10), name(11), name(12));
        large.forEach(node -> diskBytes.put(node, 1_000 * GIB));
        assertThat(create(volume("a", 500))).hasSize(3).isSubsetOf(large);
        settle();
        assertThat(woken).containsAll(large).hasSizeLessThan(30);
    }

    @Test
    void volumeThatFitsNowhereIsCreatedOnceAllNodesRun() {
        zoneOf(20);
        assertThat(create(volume("a", 500))).isEmpty();
        assertThat(running).hasSize(20);
    }

    @Test
    void deadAndCordonedNodesAreSkipped() {
        zoneOf(20);
        dead.add(name(0));
        nodes.put(name(1), new Standing(name(1), Host.Use.CLOSED));
        assertThat(create(volume("a", 1))).hasSize(3);
        assertThat(woken).doesNotContain(name(0), name(1));
    }

    @Test
    void smallZoneWakesItsUnavailableNodeWithoutWaitingForIt() {
        zoneOf(3);
        dead.add(name(0));
        assertThat(create(volume("a", 1))).hasSize(2);
        assertThat(now).isBefore(Instant.EPOCH.plus(StorageWakeup.START_TIMEOUT));
        assertThat(woken).hasSize(3);
    }

    @Test
    void servicesThatDoNotStartAreReplaced() {
        zoneOf(20);
        IntStream.range(0, 5).forEach(i -> broken.add(name(i)));
        assertThat(create(volume("a", 1))).hasSize(3).doesNotContainAnyElementsOf(broken);
    }

    @Test
    void drainedNodeIsReplacedByAnotherSpare() {
        zoneOf(20);
        String leaving = create(volume("a", 1)).getFirst();
        settle();
        nodes.put(leaving, new Standing(leaving, Host.Use.LEAVING));
        settle();
        assertThat(woken).hasSize(7);
    }

    @Test
    void briefSilenceAndANewControllerWakeNoFurtherNodes() {
        zoneOf(100);
        create(volume("a", 1));
        settle();
        running.clear();
        settle();
        running.clear();
        wakeup = controller();
        settle();
        assertThat(woken).hasSize(6);
    }

    @Test
    void serviceThatHasStoppedDelaysNoVolume() {
        zoneOf(4);
        create(volume("a", 1));
        settle();
        broken.add(name(0));
        running.remove(name(0));
        turn();
        assertThat(wakeup.requestNodes(volume("b", 1))).isTrue();
    }

    private StorageWakeup controller() {
        return new StorageWakeup(() -> now, dead::contains);
    }

    private void zoneOf(int size) {
        IntStream.range(0, size).forEach(i -> nodes.put(name(i), new Standing(name(i), Host.Use.OPEN)));
    }

    private static String name(int node) {
        return "node-%03d".formatted(node);
    }

    private static Command.Create volume(String id, long gibibytes) {
        return new Command.Create(id, gibibytes * GIB, 3, false, "", false, "");
    }

    /** Creates the volume as soon as the rule permits, and returns the nodes of its first placement. */
    private List<String> create(Command.Create volume) {
        int turns = 0;
        do {
            assertThat(turns++).isLessThan(MAX_TURNS);
            turn();
        } while (!wakeup.requestNodes(volume));
        new CopyPlacement(hosts(), catalog.volumes())
                .plan(catalog.apply(volume, 1).orElseThrow())
                .ifPresent(place -> catalog.apply(place, 1));
        return catalog.find(volume.volume()).orElseThrow().copies().placed();
    }

    private void settle() {
        IntStream.range(0, nodes.size()).forEach(_ -> turn());
    }

    /** One second passes, in which one woken service starts. */
    private void turn() {
        now = now.plusSeconds(1);
        woken.stream()
                .filter(node -> !running.contains(node) && !dead.contains(node) && !broken.contains(node))
                .findFirst()
                .ifPresent(running::add);
        Map<String, NodeReport> reports = running.stream().collect(Collectors.toMap(node -> node, _ -> REPORT));
        wakeup.observe(Map.copyOf(nodes));
        wakeup.observe(new View(1, catalog.volumes(), Map.of(), List.of(), hosts(), reports));
        woken = wakeup.wake(woken);
    }

    /** As the catalog's leader does, this also lists the silent nodes that have a replica. */
    private List<Host> hosts() {
        return Stream.concat(
                        running.stream(), catalog.volumes().stream().flatMap(each -> each.copies().placed().stream()))
                .distinct()
                .map(node -> new Host(
                        node,
                        nodes.get(node).operator(),
                        nodes.get(node).use(),
                        running.contains(node) ? 0 : 10_000,
                        diskBytes.getOrDefault(node, 100 * GIB),
                        0,
                        0,
                        Set.of()))
                .toList();
    }
}
