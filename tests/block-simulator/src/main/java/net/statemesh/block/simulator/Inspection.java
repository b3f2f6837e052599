// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.store.CopyStore;
import net.statemesh.block.store.Geometry;

/** Remembers when snapshots were asked for and taken, and at the end looks at what the disks hold. */
final class Inspection {
    private final VolumeWorld world;
    private final Map<String, Long> asked = new HashMap<>();
    private final Map<String, Long> taken = new HashMap<>();

    Inspection(VolumeWorld world) {
        this.world = world;
    }

    void ask() {
        String name = "snapshot-" + asked.size();
        asked.put(name, world.judge.now());
        world.apply(new Command.AddSnapshot(world.volume().id(), name));
    }

    void see(VolumeState volume) {
        volume.snapshots().all().stream()
                .filter(VolumeState.Snapshot::wasTaken)
                .forEach(each -> taken.putIfAbsent(each.name(), world.judge.now()));
    }

    /** After one more power cut. */
    void ofDisks() {
        VolumeState volume = world.volume();
        List<CopyStore> stores = new ArrayList<>();
        for (String node : volume.copies().inStep().keySet()) {
            FaultyDisk disk = world.machine(node).disk;
            disk.cutPower();
            stores.add(new CopyStore(disk, VolumeWorld.GEOMETRY, world.random::nextLong));
        }
        world.judge.snapshot(world.judge.now(), world.judge.now(), common(stores, CopyStore.LIVE));
        for (VolumeState.Snapshot each : volume.snapshots().all()) {
            world.judge.snapshot(
                    asked.getOrDefault(each.name(), 0L),
                    taken.getOrDefault(each.name(), 0L),
                    common(stores, each.id()));
        }
    }

    private List<Long> common(List<CopyStore> stores, int view) {
        List<List<Long>> kinds =
                stores.stream().map(store -> contents(store, view)).distinct().toList();
        if (kinds.size() != 1) {
            throw new Violation("copies in step differ in view " + view + ": " + kinds);
        }
        return kinds.getFirst();
    }

    private List<Long> contents(CopyStore store, int view) {
        Geometry geometry = VolumeWorld.GEOMETRY;
        return IntStream.range(0, geometry.extentsIn(world.volume().sizeBytes()))
                .mapToObj(extent -> store.read(view, geometry.firstBlockOf(extent), geometry.extentBlocks())
                        .orElseThrow(() ->
                                new Violation("extent " + extent + " of view " + view + " is damaged after a scrub")))
                .flatMap(blocks -> User.contents(blocks).stream())
                .toList();
    }
}
