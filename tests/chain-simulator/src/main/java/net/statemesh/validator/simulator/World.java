// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.simulator;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import net.statemesh.contracts.StakingCalls;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.contracts.StakingCalls.Founder;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.WrongChainException;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.simulator.Agenda;
import net.statemesh.simulator.Randomness;
import net.statemesh.simulator.Weather;
import net.statemesh.validator.core.ChainRules;
import net.statemesh.validator.core.Network;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;

/** One world: some seconds in which things go wrong, then some in which nothing does. */
public final class World {
    /** Enough to create a validator, and so little that some decisions need several blocks. */
    static final long BLOCK_GAS = 350_000;

    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final long TURMOIL_MILLIS = 9_000;
    private static final long CALM_MILLIS = 9_000;
    private static final long TICK_MILLIS = 20;
    private static final long PAYMENT_MILLIS = 150;
    private static final int MIN_VALIDATORS = 4;
    private static final int MAX_VALIDATORS = 7;
    private static final ChainRules RULES = new ChainRules(
            4_000, 1_000_000_000L, BLOCK_GAS, 1_000, 100_000_000, Word.of(1_000_000_000), DevNetwork.coins(1));

    /** What a chain begins with, by its shape: the same in every world. */
    private static final Map<Shape, Beginning> BEGINNINGS = new ConcurrentHashMap<>();

    /** A deliberate defect, which shows that the checks can fail. */
    enum Defect {
        NONE,
        LOST_RECORDS,
        OTHER_REWARD
    }

    private record Shape(int validators, int protocolVersion) {}

    private record Beginning(Network network, InMemoryStore store) {}

    /**
     * What a world has come to.
     *
     * @param violation empty when all held that must hold
     */
    public record Ending(String violation, String summary, long fingerprint) {}

    private final Agenda agenda = new Agenda();
    private final SplittableRandom faults;
    private final SplittableRandom clients;
    private final net.statemesh.simulator.Network wires;
    private final List<Machine> machines = new ArrayList<>();
    /** Machines that are down and will come back. */
    private final Set<Integer> awaited = new HashSet<>();

    private final Checker checker;
    private final Operators operators;
    private final int validators;
    private int deaths;
    private int cuts;
    private boolean isCalm;

    private World(long seed, Defect defect) {
        Randomness randomness = new Randomness(seed);
        SplittableRandom shape = randomness.of("shape");
        faults = randomness.of("faults");
        clients = randomness.of("clients");
        validators = shape.nextInt(MIN_VALIDATORS, MAX_VALIDATORS + 1);
        wires = new net.statemesh.simulator.Network(agenda, randomness.of("wires"), turbulent(shape));
        Beginning beginning = BEGINNINGS.computeIfAbsent(
                new Shape(validators, shape.nextInt(3) == 0 ? Protocol.V2 : Protocol.V1), World::begin);
        checker = new Checker(Ledger.hash(beginning.store, 0));
        int twins = shape.nextInt(0, (validators - 1) / 3 + 1);
        for (int i = 0; i < validators + twins; i++) {
            int host = wires.join();
            int signer = i % validators;
            machines.add(new Machine(
                    host,
                    new ToySigner(address(signer)),
                    signer < twins,
                    defect == Defect.OTHER_REWARD && i == validators - 1
                            ? withoutReward(beginning.network)
                            : beginning.network,
                    new ForgetfulStore(beginning.store.copy()),
                    (peer, message) -> wires.send(
                            host, (int) peer, () -> machines.get((int) peer).receive(host, message, now())),
                    checker));
            machines.getLast().losesRecord = defect == Defect.LOST_RECORDS;
        }
        operators = new Operators(
                randomness.of("operators"), machines, checker, beginning.store, machine -> end(machine, false));
    }

    private static Network withoutReward(Network network) {
        ChainRules rules = new ChainRules(
                RULES.epochMillis(),
                RULES.epochGas(),
                RULES.blockGasLimit(),
                RULES.emptyBlockMillis(),
                RULES.targetGasPerSecond(),
                RULES.minBaseFee(),
                Word.ZERO);
        return new Network(
                network.name(),
                network.genesis(),
                rules,
                null,
                network.protocolVersion(),
                network.migration(),
                List.of());
    }

    private static Weather turbulent(SplittableRandom random) {
        return Weather.delays(1, random.nextInt(5, 120))
                .loss(random.nextInt(60))
                .duplicates(random.nextInt(40))
                .spikes(random.nextInt(20), 800);
    }

    private static Address address(int validator) {
        return new Address(0, 0, 0xa000 + validator);
    }

    private static Beginning begin(Shape shape) {
        Map<Address, Word> balances = Payments.KEYS.stream()
                .map(SigningKey::address)
                .collect(java.util.stream.Collectors.toMap(Function.identity(), any -> DevNetwork.coins(100)));
        balances.put(Payments.ABSENT_SIGNER.address(), DevNetwork.coins(2_000));
        Network network = new NetworkDescription(
                        "simulated",
                        DevNetwork.CHAIN_ID,
                        START_MILLIS / 1000,
                        RULES,
                        new StakingCalls.Settings(Address.ZERO, DevNetwork.coins(1), 100, 15, 2_000, 1_000, 300),
                        IntStream.range(0, shape.validators)
                                .mapToObj(i -> new Founder(address(i), address(i), DevNetwork.coins(100)))
                                .toList(),
                        balances,
                        null)
                .startingAt(shape.protocolVersion)
                .network();
        InMemoryStore store = new InMemoryStore();
        Engine engine = new Engine(
                DevNetwork.CHAIN_ID,
                Payments.CHECKS,
                net.statemesh.evm.precompile.EthereumPrecompiles.cancun(),
                new net.statemesh.evm.interpreter.CodeCache(1 << 22));
        try {
            Ledger.open(store, engine, network.genesis());
        } catch (WrongChainException e) {
            throw new IllegalStateException("an empty store has no chain", e);
        }
        return new Beginning(network, store);
    }

    private long now() {
        return START_MILLIS + agenda.nowMillis();
    }

    /** Runs the world of this seed. */
    public static Ending run(long seed) {
        return run(seed, Defect.NONE);
    }

    static Ending run(long seed, Defect defect) {
        return new World(seed, defect).run();
    }

    private Ending run() {
        for (Machine machine : machines) {
            machine.start(now());
            agenda.in(machine.host, () -> tick(machine));
        }
        machines.forEach(this::connect);
        agenda.in(PAYMENT_MILLIS, this::pay);
        agenda.in(300, this::fault);
        agenda.runUntil(TURMOIL_MILLIS);
        heal();
        agenda.runUntil(TURMOIL_MILLIS + CALM_MILLIS / 2);
        long before = checker.blocks();
        int paidBefore = checker.transactions();
        agenda.runUntil(TURMOIL_MILLIS + CALM_MILLIS);
        // Silent validators lose weight, which can leave the twins with a third. The chain may then halt, but all other
        // checks apply.
        boolean mayHalt = twinsHaveAThird();
        if (!mayHalt) {
            checkProgress(before, paidBefore);
        }
        checkNoHonestValidatorIsSlashed();
        Machine honest = machines.get(validators - 1);
        String violation = checker.violation();
        return new Ending(
                violation == null ? "" : violation,
                validators + " validators, " + (machines.size() - validators) + " twins, " + checker.blocks()
                        + " blocks, " + checker.transactions() + " payments, epoch "
                        + honest.epoch() + ", " + deaths + " deaths, " + cuts + " cuts"
                        + operators.summary() + (mayHalt ? ", twins with a third of the weight" : "")
                        + (honest.seesElected(Payments.ABSENT_SIGNER.address()) ? ", 1 absent signer elected" : "")
                        + ", protocol version "
                        + honest.protocolVersion(),
                agenda.fingerprint() ^ checker.blocks());
    }

    private boolean twinsHaveAThird() {
        List<ElectedValidator> elected = machines.stream()
                .filter(each -> !each.isTwin)
                .max(Comparator.comparingInt(Machine::epoch))
                .orElseThrow()
                .elected();
        long twins = elected.stream()
                .filter(validator -> machines.stream()
                        .anyMatch(each -> each.isTwin && each.signer.address().equals(validator.signer())))
                .mapToLong(ElectedValidator::weight)
                .sum();
        return twins > 0
                && 3 * twins
                        >= elected.stream().mapToLong(ElectedValidator::weight).sum();
    }

    /** Slashing removes a validator at once. Nothing else can, because deactivation takes more epochs than a world has. */
    private void checkNoHonestValidatorIsSlashed() {
        for (Machine machine : machines) {
            if (!machine.isTwin && !machine.seesElected(machine.signer.address())) {
                checker.violated("the honest validator on machine " + machine.host + " is no longer elected");
            }
        }
    }

    private void checkProgress(long before, int paidBefore) {
        if (checker.blocks() <= before || checker.transactions() <= paidBefore) {
            checker.violated("no payment came through in the last " + CALM_MILLIS / 2000 + " s, with all machines up: "
                    + machines.stream()
                            .map(machine -> machine.host + " at block " + machine.block() + " of epoch "
                                    + machine.epoch() + " (" + machine.trouble() + ")")
                            .toList());
        }
        for (Machine machine : machines) {
            if (!machine.isTwin && checker.blocks() - machine.block() > 12) {
                checker.violated("machine " + machine.host + " is at block " + machine.block() + " of "
                        + checker.blocks() + " and does not catch up: " + machine.trouble());
            }
        }
    }

    private void tick(Machine machine) {
        machine.tick(now());
        if (!machine.isUp() && awaited.add(machine.host)) {
            end(machine, faults.nextBoolean()); // it has died of a write
        }
        agenda.in(TICK_MILLIS, () -> tick(machine));
    }

    /** Twins do not know each other, as two machines that somebody gave the same key. */
    private void connect(Machine machine) {
        for (Machine other : machines) {
            if (other != machine && !other.signer.equals(machine.signer)) {
                machine.joined(other.host);
                other.joined(machine.host);
            }
        }
    }

    private void pay() {
        int client = clients.nextInt(Payments.CLIENTS);
        Machine machine = machines.get(clients.nextInt(machines.size()));
        long nonce = machine.nonce(client) + clients.nextInt(3);
        if (nonce < Payments.EACH) {
            for (long each = machine.nonce(client); each <= nonce; each++) {
                machine.submit(Payments.of(client, (int) each), now());
            }
        }
        agenda.in(PAYMENT_MILLIS, this::pay);
    }

    private void fault() {
        if (isCalm) {
            return;
        }
        Machine victim = machines.get(faults.nextInt(machines.size()));
        switch (faults.nextInt(7)) {
            case 0 -> end(victim, false);
            case 1 -> end(victim, true);
            case 2 -> {
                cuts++;
                wires.setSide(victim.host, faults.nextInt(2));
            }
            case 3, 4, 5 -> operators.act(now());
            default -> victim.store().dieAt(faults.nextInt(1, 40), faults.nextBoolean());
        }
        agenda.in(faults.nextInt(100, 900), this::fault);
    }

    private void end(Machine machine, boolean isPowerCut) {
        deaths++;
        awaited.add(machine.host);
        machine.kill();
        agenda.in(faults.nextInt(50, 1_500), () -> revive(machine, isPowerCut));
    }

    private void revive(Machine machine, boolean isPowerCut) {
        if (machine.isUp()) {
            return;
        }
        awaited.remove(machine.host);
        machine.store().restart(isPowerCut, faults);
        if (!machine.isTwin) {
            checker.comesBack(machine.host, isPowerCut, machine.store());
        }
        machine.start(now());
        connect(machine);
    }

    private void heal() {
        isCalm = true;
        operators.repair();
        wires.repair();
        wires.setWeather(Weather.delays(1, 10));
        for (Machine machine : machines) {
            machine.store().liveOn();
            revive(machine, false);
        }
    }
}
