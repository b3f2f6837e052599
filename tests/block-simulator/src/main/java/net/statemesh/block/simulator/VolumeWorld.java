// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import net.statemesh.block.catalog.Catalog;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.CopyPlacement;
import net.statemesh.block.catalog.Host;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.head.Head;
import net.statemesh.block.store.DiskException;
import net.statemesh.block.store.Geometry;
import net.statemesh.simulator.Agenda;
import net.statemesh.simulator.Network;
import net.statemesh.simulator.Randomness;
import net.statemesh.simulator.Simulation.Outcome;
import net.statemesh.simulator.Weather;

/** The life of one volume: a storm, healing, the loss or rot of a disk, healing again. */
public final class VolumeWorld {
    static final Geometry GEOMETRY = new Geometry(32, 4, 2_048);

    private static final String VOLUME = "volume";
    private static final int STORM_MILLIS = 30_000;
    private static final int HEALING_MILLIS = 30_000;
    private static final int STEP_MILLIS = 250;

    /** What the design relies on, taken away: the judge has to notice. */
    enum Flaw {
        NONE,
        DISKS_IGNORE_SYNCS,
        PROMISES_END_EARLY
    }

    final Agenda agenda = new Agenda();
    final Judge judge = new Judge();
    final Inspection snapshots = new Inspection(this);
    final List<Machine> machines = new ArrayList<>();
    final SplittableRandom random;
    final Network network;
    final int catalogHost;

    String drained = "";
    boolean usersAct = true;

    private final Catalog catalog = new Catalog(List.of());
    private final Flaw flaw;
    private final int vouchedMachines;
    private boolean isStormy = true;

    private VolumeWorld(long seed, Flaw flaw) {
        this.flaw = flaw;
        vouchedMachines = seed % 3 == 0 ? 2 : Integer.MAX_VALUE;
        Randomness randomness = new Randomness(seed);
        random = randomness.of("world");
        network = new Network(
                agenda,
                randomness.of("network"),
                Weather.delays(1, 20).loss(50).duplicates(50).spikes(30, 3_000));
        catalogHost = network.join();
        for (int i = random.nextInt(3, 6); i > 0; i--) {
            machines.add(new Machine(this, new FaultyDisk(randomness.of("disk", i), flaw == Flaw.DISKS_IGNORE_SYNCS)));
        }
        apply(new Command.Create(VOLUME, 6L * GEOMETRY.extentBytes(), random.nextInt(2, 4), false, "", false, ""));
    }

    public static Outcome run(long seed) {
        return run(seed, Flaw.NONE);
    }

    static Outcome run(long seed, Flaw flaw) {
        VolumeWorld world = new VolumeWorld(seed, flaw);
        try {
            world.live();
            return new Outcome.Held(world.judge.answers() + " answers in "
                    + world.volume().term().epoch() + " epochs, " + world.agenda.steps() + " steps");
        } catch (Violation | DiskException e) {
            return new Outcome.Violated("at " + world.agenda.nowMillis() + " ms " + e.getMessage());
        }
    }

    private void live() {
        Storm storm = new Storm(this);
        for (int i = random.nextInt(10, 80); i > 0; i--) {
            agenda.in(random.nextInt(STEP_MILLIS, STORM_MILLIS), storm::strike);
        }
        pass(STORM_MILLIS + Storm.LONGEST_MILLIS);
        isStormy = false;
        network.setWeather(Weather.delays(1, 20));
        machines.forEach(each -> each.disk.heal());
        heal();
        harmOneDisk();
        heal();
        long scrubbedBefore = volume().scrubbedAtMillis();
        heads().forEach(Head::scrub);
        await("scrubbed", () -> volume().scrubbedAtMillis() > scrubbedBefore);
        usersAct = false;
        pass(STEP_MILLIS);
        users().forEach(User::readAll);
        await("read", () -> users().stream().noneMatch(User::waits));
        snapshots.ofDisks();
    }

    /** Alone: two copies do not outlive the loss of one while the other is away. */
    private void harmOneDisk() {
        Machine victim = machine(volume().copies().placed().getFirst());
        victim.kill(true, random.nextInt(2_000));
        if (random.nextBoolean()) {
            victim.disk.wipe();
        } else {
            IntStream.range(0, 5).forEach(_ -> victim.disk.rot());
        }
    }

    private void heal() {
        pass(Storm.LONGEST_MILLIS);
        await("whole", () -> {
            VolumeState.Copies copies = volume().copies();
            return copies.inStep().size() == copies.wanted()
                    && copies.placed().size() == copies.wanted()
                    && copies.inStep().keySet().stream()
                            .anyMatch(node -> machines.indexOf(machine(node)) < vouchedMachines)
                    && heads().size() == 1
                    && heads().getFirst().isIdle()
                    && heads().getFirst().status().serving()
                    && heads().getFirst().volume().equals(volume());
        });
    }

    private void await(String state, BooleanSupplier reached) {
        for (int waited = 0; !reached.getAsBoolean(); waited += STEP_MILLIS) {
            if (waited > HEALING_MILLIS) {
                throw new Violation("the volume is not " + state + " in the calm: " + volume() + " "
                        + heads().stream().map(Head::status).toList());
            }
            pass(STEP_MILLIS);
        }
    }

    /** The zone places copies, and starts the user anew where it has died. */
    private void pass(int millis) {
        for (int passed = 0; passed < millis; passed += STEP_MILLIS) {
            List<Host> hosts = machines.stream()
                    .map(each -> new Host(
                            each.name,
                            each.name,
                            each.name.equals(drained) ? Host.Use.LEAVING : Host.Use.OPEN,
                            agenda.nowMillis() - each.reportedAtMillis,
                            1L << 30,
                            0,
                            0,
                            Set.of(),
                            machines.indexOf(each) < vouchedMachines ? Host.Tier.VOUCHED : Host.Tier.MEASURED))
                    .toList();
            new CopyPlacement(hosts, catalog.volumes(), Map.of(VOLUME, Host.Tier.MEASURED))
                    .plan(volume())
                    .ifPresent(this::apply);
            if (heads().isEmpty()) {
                anyMachine().process().attach(false);
            }
            agenda.runUntil(agenda.nowMillis() + STEP_MILLIS);
        }
    }

    VolumeState volume() {
        return catalog.find(VOLUME).orElseThrow();
    }

    VolumeState apply(Command command) {
        snapshots.see(catalog.apply(command, agenda.nowMillis()).orElseThrow());
        return volume();
    }

    List<Head> heads() {
        return machines.stream().flatMap(each -> each.process().head().stream()).toList();
    }

    private List<User> users() {
        return machines.stream().flatMap(each -> each.process().user().stream()).toList();
    }

    Machine machine(String name) {
        return machines.stream()
                .filter(each -> each.name.equals(name))
                .findFirst()
                .orElseThrow();
    }

    Machine anyMachine() {
        return machines.get(random.nextInt(machines.size()));
    }

    int delayMillis() {
        return isStormy && random.nextInt(500) == 0 ? random.nextInt(1_500) : random.nextInt(4);
    }

    boolean resetsConnection() {
        return isStormy && random.nextInt(300) == 0;
    }

    long copyClock(long millis) {
        return flaw == Flaw.PROMISES_END_EARLY ? 1_000 * millis : millis;
    }
}
