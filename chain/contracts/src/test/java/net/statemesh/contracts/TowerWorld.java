// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.precompile.EthereumPrecompiles;
import net.statemesh.evm.precompile.Precompile;
import net.statemesh.evm.precompile.Precompiles;
import net.statemesh.evm.precompile.VdfVerification;
import net.statemesh.evm.state.Log;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.vdf.Backend;
import net.statemesh.vdf.Discriminant;
import net.statemesh.vdf.Evaluation;
import net.statemesh.vdf.Statement;

/** The contract of towers in our own machine, with the chain's part played by hand. Operators are numbers from 1. */
final class TowerWorld {
    static final SystemContract TOWERS = ContractsV2.TIME_TOWERS;
    static final Address REGISTRAR = new Address(0, 2, 0);
    static final String REGION = "europe";
    static final Discriminant DISCRIMINANT = Discriminant.fromSeed(new byte[] {1}, 512);
    static final String ZONE = "eu-1";
    static final long CHAIN_ID = 7;
    static final long MIN_BALANCE = 1_000_000;
    static final long REWARD = 10;
    static final long REWARD_PER_SLOT = 100;

    private static final Address CLERK = new Address(0, 1, 0);
    private static final Statement ANY = new Statement(DISCRIMINANT, DISCRIMINANT.generator(), 1, new byte[1]);
    private static final Map<String, Bytes> REGISTRATIONS = new ConcurrentHashMap<>();
    private static final Map<Integer, SigningKey> NODE_KEYS = new ConcurrentHashMap<>();
    private static final Precompiles ETHEREUMS = EthereumPrecompiles.cancun();
    private static final Address RECOVERY = new Address(0, 0, 1);
    private static final Address POWER = new Address(0, 0, 5);
    private static final Map<Bytes, Optional<Bytes>> RECOVERED = new ConcurrentHashMap<>();

    final Network network = new Network(SystemContracts.STAKING, SystemContracts.TIME_TOWERS);
    final TowerViews views = new TowerViews(network.views(TOWERS));
    final RegistryViews registry = new RegistryViews(network.views(ContractsV2.REGISTRY));
    final TowerRules rules;

    /** Of judgements. */
    final List<Log> events = new ArrayList<>();

    long epoch;
    /** Whether zones attest each tower that registers, and renew that in time. */
    private final boolean attestsAll;

    private final Set<String> attestingZones = new HashSet<>();
    private int slotsBegun;
    private boolean believes;
    private boolean isUpgraded;

    TowerWorld(TowerRules rules) {
        this(rules, 3);
    }

    TowerWorld(TowerRules rules, int version) {
        this.rules = rules;
        network.precompiles = ETHEREUMS.with(VdfVerification.ADDRESS, new VdfVerification(List.of(DISCRIMINANT)));
        system(0, TowerCalls.initialize(rules, DISCRIMINANT));
        system(0, TowerCalls.appoint(CLERK));
        if (version >= 2) {
            upgrade();
        }
        if (version == 3) {
            network.upgradeToVersion3();
        }
        attestsAll = version == 3;
    }

    void upgrade(Address... foundingOperators) {
        network.upgrade(true, REGISTRAR, List.of(foundingOperators));
        isUpgraded = true;
        administer(RegistryCalls.createRegion(REGION));
    }

    void administer(Bytes... calls) {
        network.succeed(REGISTRAR, ContractsV2.REGISTRY, Word.ZERO, RegistryCalls.multicall(List.of(calls)));
    }

    /** Creates the zone if it is missing. */
    void admit(String zone, String node, int number) {
        if (registry.find(RegistryEntry.Kind.ZONE, zone).isEmpty()) {
            administer(RegistryCalls.createZone(zone, REGION), RegistryCalls.setLive(zone, true));
        }
        administer(RegistryCalls.admit(zone, node, nodeKey(number).address()));
    }

    /** Half of the slots for liveness and candidates, two epochs of jail. An outage also excuses one slot on each side. */
    static TowerRules rules(int graceSlots, int maxNodes) {
        return new TowerRules(
                30, graceSlots, 2, 5_000, 5_000, 2, maxNodes, 64, 50, Word.of(MIN_BALANCE), Word.of(REWARD));
    }

    /** For tests of what comes after proofs, which need them by the hundred thousand: all are true from now on. */
    TowerWorld believingAllProofs() {
        believes = true;
        Precompile yes = free(_ -> Optional.of(Bytes.wrap(Word.ONE.toBytes())));
        network.precompiles = ETHEREUMS
                .with(VdfVerification.ADDRESS, yes)
                .with(POWER, yes)
                .with(RECOVERY, free(input -> RECOVERED.computeIfAbsent(input, ETHEREUMS.at(RECOVERY)::run)));
        return this;
    }

    private static Precompile free(Function<Bytes, Optional<Bytes>> answer) {
        return new Precompile() {
            @Override
            public long gas(Bytes input) {
                return 0;
            }

            @Override
            public Optional<Bytes> run(Bytes input) {
                return answer.apply(input);
            }
        };
    }

    static Address operator(int number) {
        return new Address(0, 0, 0x1000 + number);
    }

    static SigningKey nodeKey(int number) {
        return NODE_KEYS.computeIfAbsent(number, _ -> SigningKey.of(Word.of(number)));
    }

    static Bytes registration(int number, String zone) {
        return REGISTRATIONS.computeIfAbsent(
                number + zone,
                _ -> TowerCalls.register(CHAIN_ID, operator(number), zone, "node-" + number, nodeKey(number)));
    }

    void register(int... numbers) {
        IntStream.of(numbers).forEach(number -> registerIn(ZONE, number));
    }

    void registerIn(String zone, int number) {
        setBalance(number, MIN_BALANCE);
        if (isUpgraded) {
            admit(zone, "node-" + number, number);
        }
        if (attestsAll) {
            attestingZones.add(zone);
            administer(RegistryCalls.attest(zone, List.of(nodeKey(number).address()), List.of()));
        }
        assertThat(send(number, isUpgraded ? MIN_BALANCE : 0, registration(number, zone)))
                .isEmpty();
    }

    void setBalance(int number, long wei) {
        network.mint(operator(number), Word.of(wei).minus(network.balance(operator(number))));
    }

    /** The name of the error; empty when it is taken. */
    String send(int number, Bytes input) {
        return send(number, 0, input);
    }

    String send(int number, long wei, Bytes input) {
        return network.errorOf(operator(number), TOWERS, Word.of(wei), input);
    }

    Tower tower(int number) {
        return views.towerOf(operator(number)).orElseThrow();
    }

    TowerTask task(int number) {
        return TowerTask.after(tower(number), DISCRIMINANT, rules.squarings());
    }

    static byte[] proof(Statement statement) {
        Evaluation evaluation = Evaluation.start(statement, Backend.JAVA);
        evaluation.advance(statement.squarings());
        return evaluation.prove().finish();
    }

    static Bytes submission(TowerTask task) {
        return TowerCalls.submit(task, proof(task.statement()));
    }

    /** Hands in the next proof. */
    String prove(int number) {
        if (!believes) {
            return send(number, submission(task(number)));
        }
        Tower tower = tower(number);
        return send(number, TowerCalls.submit(new TowerTask(tower.height() + 1, tower.tip(), 0, ANY), new byte[162]));
    }

    /** So many slots pass, and these operators have a proof in each. */
    void slots(int count, int... provers) {
        for (int i = 0; i < count; i++) {
            network.randomness = Keccak256.hash(network.randomness.toBytes());
            network.timeSeconds += rules.slotSeconds();
            system(REWARD_PER_SLOT, TowerCalls.beginSlot());
            if (++slotsBegun % Attestation.VALID_SLOTS == 0) {
                attestingZones.forEach(zone -> administer(RegistryCalls.attest(zone, List.of(), List.of())));
            }
            IntStream.of(provers).forEach(number -> assertThat(prove(number)).isEmpty());
        }
    }

    void seal() {
        system(0, TowerCalls.sealEpoch(++epoch));
    }

    /** One block of a judgement, with so much gas beyond what it keeps for its last step; whether there is more to do. */
    boolean judge(long gas) {
        long usual = network.gasLimit;
        network.gasLimit = 500_000 + 15_000L * rules.maxNodes() + gas;
        events.addAll(network.succeed(CLERK, TOWERS, Word.ZERO, TowerCalls.judge(Word.ZERO))
                .logs());
        network.gasLimit = usual;
        return views.clock().isJudging();
    }

    void endEpoch() {
        seal();
        assertThat(judge(100_000_000)).isFalse();
    }

    List<String> elected(String zone) {
        return views.towersIn(zone).stream()
                .filter(views.electionOf(zone)::hasElected)
                .map(Tower::node)
                .sorted()
                .toList();
    }

    private void system(long wei, Bytes input) {
        network.succeed(SystemContracts.SYSTEM, TOWERS, Word.of(wei), input);
    }
}
