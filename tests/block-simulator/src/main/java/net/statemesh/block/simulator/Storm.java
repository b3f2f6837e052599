// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.simulator;

import java.util.List;
import java.util.function.Consumer;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.head.Head;

/** What happens to a volume and its machines, one thing after another, while the earlier ones last. */
record Storm(VolumeWorld world) {
    static final int LONGEST_MILLIS = 4_000;

    private enum Blow {
        KILL,
        BLACKOUT,
        DEATH_WHILE_WRITING,
        FAILED_SYNC,
        FULL_DISK,
        SLOW_DISK,
        STALL,
        UNPLUG,
        ONE_WAY_CUT,
        PARTITION,
        NO_CATALOG,
        ATTACH,
        STEAL,
        DETACH,
        SNAPSHOT,
        DROP_SNAPSHOT,
        GROW,
        DRAIN,
        SCRUB
    }

    void strike() {
        Machine one = world.anyMachine();
        Machine other = world.anyMachine();
        int millis = world.random.nextInt(LONGEST_MILLIS);
        VolumeState volume = world.volume();
        switch (Blow.values()[world.random.nextInt(Blow.values().length)]) {
            case KILL -> one.kill(world.random.nextBoolean(), millis);
            case BLACKOUT -> world.machines.forEach(each -> each.kill(true, world.random.nextInt(millis + 1)));
            case DEATH_WHILE_WRITING -> one.disk.dieSoon();
            case FAILED_SYNC -> one.disk.failASync();
            case FULL_DISK -> lasting(millis, one.disk::setFull);
            case SLOW_DISK -> lasting(millis, on -> one.syncMillis = on ? millis : 1);
            case STALL -> lasting(millis, on -> one.isStalled = on);
            case UNPLUG -> lasting(millis, on -> world.network.setUnplugged(one.host, on));
            case ONE_WAY_CUT -> {
                world.network.cut(one.host, other.host);
                world.agenda.in(millis, () -> world.network.mend(one.host, other.host));
            }
            case PARTITION ->
                lasting(
                        millis,
                        on -> List.of(one, other).forEach(each -> world.network.setSide(each.host, on ? 1 : 0)));
            case NO_CATALOG -> lasting(millis, on -> world.network.setUnplugged(world.catalogHost, on));
            case ATTACH -> one.process().attach(false);
            case STEAL -> steal(one, millis);
            case DETACH -> one.process().detach();
            case SNAPSHOT -> world.snapshots.ask();
            case DROP_SNAPSHOT ->
                volume.snapshots().ids().stream()
                        .skip(world.random.nextInt(2))
                        .limit(1)
                        .forEach(id -> world.apply(new Command.RemoveSnapshot(volume.id(), id)));
            case GROW ->
                world.apply(new Command.Grow(volume.id(), volume.sizeBytes() + VolumeWorld.GEOMETRY.extentBytes()));
            case DRAIN -> lasting(millis, on -> world.drained = on ? one.name : "");
            case SCRUB -> world.heads().forEach(Head::scrub);
        }
    }

    /** Often from a head that hears nothing of it. */
    private void steal(Machine thief, int millis) {
        String holder = world.volume().term().head();
        if (!holder.isEmpty() && world.random.nextBoolean()) {
            lasting(millis, on -> world.network.setUnplugged(world.machine(holder).host, on));
        }
        thief.process().attach(true);
    }

    private void lasting(int millis, Consumer<Boolean> fault) {
        fault.accept(true);
        world.agenda.in(millis, () -> fault.accept(false));
    }
}
