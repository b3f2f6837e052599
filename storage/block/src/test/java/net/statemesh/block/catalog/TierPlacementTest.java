// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import net.statemesh.block.catalog.Host.Tier;
import org.junit.jupiter.api.Test;

class TierPlacementTest {
    private static final int SEEDS = 300;
    private static final int NODES = 9;
    private static final int VOUCHED_NODES = 4;
    private static final long SIZE = 100;
    private static final long LARGE = 100 * SIZE;

    @Test
    void replicasFollowTiersAndProvenDisksAndOneStaysVouched() {
        for (int seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Catalog catalog = new Catalog(List.of());
            Map<String, Tier> lowest = new HashMap<>();
            for (int change = 0; change < 6; change++) {
                catalog.apply(new Command.Create("v" + change, SIZE, random.nextInt(2, 4), false, "", false, ""), 1);
                catalog.volumes()
                        .forEach(volume ->
                                lowest.put(volume.id(), List.of(Tier.values()).get(random.nextInt(3))));
                Map<String, Host> hosts = randomHosts(random);
                settle(catalog, hosts, lowest, seed);
                for (Host host : hosts.values()) {
                    List<VolumeState> here = catalog.volumes().stream()
                            .filter(volume -> volume.copies().placed().contains(host.name()))
                            .toList();
                    assertThat(here.size() * SIZE)
                            .as("seed %d", seed)
                            .isLessThanOrEqualTo(host.use() == Host.Use.LEAVING ? 0 : host.roomBytes());
                    assertThat(here)
                            .as("seed %d", seed)
                            .allMatch(volume -> host.tier().isAtLeast(lowest.get(volume.id()))
                                    && volume.copies().isVouched(host.name()) == host.isVouched());
                }
                assertThat(catalog.volumes())
                        .as("seed %d", seed)
                        .allMatch(volume -> volume.copies().inStep().size()
                                == volume.copies().wanted());
            }
        }
    }

    /** One node is drained or down, so that three vouched nodes remain. */
    private static Map<String, Host> randomHosts(SplittableRandom random) {
        Map<String, Host> hosts = new TreeMap<>();
        int victim = random.nextInt(NODES);
        boolean isDrained = random.nextBoolean();
        for (int i = 0; i < NODES; i++) {
            boolean isVouched = i < VOUCHED_NODES;
            hosts.put(
                    "n" + i,
                    new Host(
                            "n" + i,
                            "operator" + random.nextInt(5),
                            i == victim && isDrained ? Host.Use.LEAVING : Host.Use.OPEN,
                            i == victim && !isDrained ? CopyPlacement.PATIENCE_MILLIS + 1 : 0,
                            isVouched || random.nextBoolean() ? LARGE : random.nextLong(3 * SIZE),
                            0,
                            0,
                            Set.of(),
                            isVouched ? Tier.VOUCHED : List.of(Tier.values()).get(random.nextInt(2))));
        }
        return hosts;
    }

    /** Plans in rounds. After each, the primary completes all moves. */
    private static void settle(Catalog catalog, Map<String, Host> hosts, Map<String, Tier> lowest, int seed) {
        for (int round = 0; round < 20; round++) {
            CopyPlacement placement = new CopyPlacement(List.copyOf(hosts.values()), catalog.volumes(), lowest);
            for (VolumeState volume : catalog.volumes()) {
                placement.plan(volume).ifPresent(place -> {
                    Map<String, Long> staying = place.placed().stream()
                            .filter(node -> !place.leaving().contains(node))
                            .collect(Collectors.toMap(node -> node, _ -> 1L));
                    assertThat(staying.keySet())
                            .as("seed %d", seed)
                            .anyMatch(node -> hosts.get(node).isVouched())
                            .allMatch(node -> hosts.get(node).tier().isAtLeast(lowest.get(volume.id())));
                    catalog.apply(place, 1);
                    catalog.apply(
                            new Command.Update(
                                    volume.id(), 0, volume.term().change() + 1, staying, List.of(), false, false),
                            1);
                });
            }
        }
    }

    @Test
    void volumeIsNotPlacedWithoutAVouchedNode() {
        assertThat(plan(volumeOn(), host("x", 0), host("y", 0), host("z", 0))).isEmpty();
    }

    @Test
    void lastVouchedReplicaIsReplacedAtOnceAndOnlyByAVouchedOne() {
        VolumeState volume = volumeOn("a", "x", "y");
        assertThat(plan(volume, host("a", 4_000), host("x", 0), host("y", 0), host("z", 0)))
                .isEmpty();
        assertThat(plan(volume, host("a", 4_000), host("x", 0), host("y", 0), host("z", 0), host("b", 0)))
                .contains(new Command.Place("v", 1, List.of("a", "x", "y", "b"), List.of("a"), List.of("x", "y")));
    }

    @Test
    void replicaBelowTheTierLeavesWithoutASuccessor() {
        Catalog catalog = new Catalog(List.of(volumeOn("a", "b", "x")));
        settle(catalog, Map.of("a", host("a", 0), "b", host("b", 0), "x", host("x", 0)), Map.of("v", Tier.VOUCHED), 0);
        assertThat(catalog.volumes().getFirst().copies().placed()).containsExactly("a", "b");
    }

    @Test
    void drainWaitsForAnotherVouchedReplica() {
        List<Host> hosts = List.of(
                new Host("a", "a", Host.Use.LEAVING, 0, LARGE, 0, 0, Set.of()),
                host("b", 0),
                host("x", 0),
                host("y", 0));
        assertThat(new Dependence(hosts, List.of(volumeOn("a", "x", "y")), List.of()).on("a"))
                .isPresent();
        assertThat(new Dependence(hosts, List.of(volumeOn("a", "b", "y")), List.of()).on("a"))
                .isEmpty();
    }

    @Test
    void unvouchedNodesCanOnlyConfirmARecoveredEntry() {
        VolumeState real = volumeOn("a", "x", "y");
        VolumeState forged = volumeOn("x", "y");
        assertThat(Recovery.of(Map.of("a", real, "x", forged, "y", forged), "a"::equals))
                .isEmpty();
        assertThat(Recovery.of(Map.of("a", real, "x", real, "y", forged), "a"::equals)
                        .orElseThrow()
                        .state()
                        .copies())
                .isEqualTo(real.copies());
    }

    private static Optional<Command.Place> plan(VolumeState volume, Host... hosts) {
        return new CopyPlacement(List.of(hosts), List.of(volume), Map.of("v", Tier.PROBATION)).plan(volume);
    }

    private static Host host(String name, long silentMillis) {
        return new Host(
                name,
                name,
                Host.Use.OPEN,
                silentMillis,
                LARGE,
                0,
                0,
                Set.of(),
                "xyz".contains(name) ? Tier.MEASURED : Tier.VOUCHED);
    }

    private static VolumeState volumeOn(String... names) {
        List<String> nodes = List.of(names);
        return new VolumeState(
                "v",
                1,
                SIZE,
                "",
                false,
                1,
                new VolumeState.Term(0, "", 0, 0, 0),
                new VolumeState.Copies(
                        3,
                        false,
                        nodes,
                        List.of(),
                        nodes.stream().collect(Collectors.toMap(node -> node, _ -> 1L)),
                        nodes.stream().filter("xyz"::contains).toList()),
                new VolumeState.Snapshots(0, List.of()),
                "");
    }
}
