// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.simulator;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.validator.core.Protocol;

/** What operators do to their machines: they restore backups, empty stores, set clocks wrong, upgrade late, and stake for nodes that do not run. */
final class Operators {
    private static final long DAY_MILLIS = 86_400_000;

    private final SplittableRandom random;
    private final List<Machine> machines;
    private final Checker checker;
    private final Consumer<Machine> restart;
    private final InMemoryStore genesis;

    /** Only one machine loses data, so that the history always exists somewhere. */
    private final Machine careless;

    private final Map<String, Integer> counts = new TreeMap<>();
    private InMemoryStore backup;

    Operators(
            SplittableRandom random,
            List<Machine> machines,
            Checker checker,
            InMemoryStore genesis,
            Consumer<Machine> restart) {
        this.random = random;
        this.machines = machines;
        this.checker = checker;
        this.genesis = genesis;
        this.restart = restart;
        backup = genesis;
        careless = machines.stream()
                .filter(each -> !each.isTwin && each.host % 2 == 1)
                .findFirst()
                .orElseThrow();
        int outdatedPercent = random.nextInt(60);
        for (Machine machine : machines) {
            if (random.nextInt(100) < outdatedPercent) {
                machine.release = Protocol.V1;
            }
        }
    }

    void act(long nowMillis) {
        Machine machine = machines.get(random.nextInt(machines.size()));
        switch (random.nextInt(7)) {
            case 0, 1 -> backup = careless.store().backup();
            case 2 -> restore("restored backups", backup);
            case 3 -> restore("empty stores", genesis);
            case 4 -> {
                count("wrong clocks");
                long mostMillis = random.nextBoolean() ? DAY_MILLIS : 5_000;
                machine.clockErrorMillis = random.nextLong(-mostMillis, mostMillis);
            }
            case 5 -> upgrade(machine);
            default -> stakeForAbsentSigner(machine, nowMillis);
        }
    }

    private void restore(String kind, InMemoryStore content) {
        count(kind);
        restart.accept(careless);
        careless.store().restore(content);
        checker.restored(careless.host);
    }

    private void upgrade(Machine machine) {
        if (machine.release != Protocol.LATEST) {
            count(machine.protocolVersion() > machine.release ? "late upgrades" : "upgrades");
            machine.release = Protocol.LATEST;
            restart.accept(machine);
        }
    }

    /** Version 1 has no defence against this. */
    private void stakeForAbsentSigner(Machine machine, long nowMillis) {
        if (machine.protocolVersion() >= Protocol.V2) {
            count("absent signers");
            machine.submit(Payments.ABSENT_STAKE, nowMillis);
        }
    }

    /** Corrects all clocks and installs the latest release everywhere. */
    void repair() {
        for (Machine machine : machines) {
            machine.clockErrorMillis = 0;
            upgrade(machine);
        }
    }

    private void count(String kind) {
        counts.merge(kind, 1, Integer::sum);
    }

    String summary() {
        return counts.entrySet().stream()
                .map(each -> ", " + each.getValue() + " " + each.getKey())
                .collect(Collectors.joining());
    }
}
