// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import static net.statemesh.bridge.World.ROUTE;
import static net.statemesh.bridge.World.USER;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.bridge.attest.Attester;
import net.statemesh.bridge.attest.Watcher;
import net.statemesh.bridge.relay.Delivery;
import net.statemesh.bridge.relay.Relayer;
import net.statemesh.bridge.route.Attestation;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Gateway;
import net.statemesh.bridge.route.Transfer;
import net.statemesh.bridge.route.TransferId;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Rpc;
import net.statemesh.payments.evm.Transactor;

/** The real contracts, attesters, relayer and watcher under reorganizations, stalled finality and crashes. Two attesters collude. */
final class History {
    private static final int STEPS = 16;
    private static final int HONEST = 4;
    private static final int REQUESTS_PER_CRASH = 120;
    private static final Address THIEF = Address.of(Word.of(0xbad));
    private static final Address PAYEE = Address.of(Word.of(0xa11));

    private record Seat(Direction direction, int index) {}

    private final World world = new World();
    private final Bridge bridge = world.bridge;
    private final Watcher watcher = World.watcher(bridge);
    private final SplittableRandom random;
    private final Consumer<String> events;
    private final Map<Seat, MemoryStore> stores = new HashMap<>();
    private final Map<Seat, Attester> attesters = new HashMap<>();
    private final Map<Direction, Relayer> relayers = new HashMap<>();
    private boolean faulty = true;
    private long finalDeposits;
    private long pendingDeposits;
    private long withdrawals;

    History(long seed, Consumer<String> events) {
        random = new SplittableRandom(seed);
        this.events = events;
    }

    void run() {
        finalizeForeign();
        for (int i = 0; i < STEPS; i++) {
            switch (i == 0 ? 0 : random.nextInt(12)) {
                case 0 -> deposit();
                case 1, 2 -> withdraw();
                case 3, 4, 5 -> finalizeForeign();
                case 6 -> reorganize();
                case 7 -> watchAfter(random.nextInt(2_000));
                case 8 -> work(Direction.WITHDRAWAL);
                default -> work(Direction.DEPOSIT);
            }
        }
        faulty = false;
        finalizeForeign();
        for (int round = 0; round < STEPS && !isSettled(); round++) {
            world.advance(86_400);
            Stream.of(Direction.values()).forEach(this::work);
        }
        assertThat(isSettled()).isTrue();
        assertThat(world.minted()).isEqualTo(abroad(ROUTE.foreign().gateway())).isEqualTo(finalDeposits - withdrawals);
    }

    /** No forgery succeeds, so the watcher must find nothing. */
    private void watchAfter(long seconds) {
        world.advance(seconds);
        watcher.check();
    }

    private boolean isSettled() {
        return bridge.minter().token().balance(USER.address()).longValue() == finalDeposits - withdrawals
                && abroad(PAYEE) == withdrawals;
    }

    private long abroad(Address account) {
        return World.micros(bridge.vault().token().balance(account));
    }

    private void deposit() {
        long micros = random.nextLong(1, 1_001);
        world.deposit(micros);
        pendingDeposits += micros;
        events.accept("deposit");
    }

    private void withdraw() {
        long micros = Math.min(world.minted(), random.nextLong(1, 1_001));
        if (micros > 0) {
            World.send(bridge.minter().contract(), "withdraw", ROUTE.foreign().chainId(), PAYEE, micros);
            withdrawals += micros;
            events.accept("withdrawal");
        }
    }

    private void finalizeForeign() {
        world.foreign.finalizeHead();
        finalDeposits += pendingDeposits;
        pendingDeposits = 0;
    }

    private void reorganize() {
        long paid = abroad(PAYEE);
        world.foreign.reorganize();
        if (pendingDeposits > 0) {
            events.accept("reorganized deposit");
        }
        if (abroad(PAYEE) < paid) {
            events.accept("reorganized payout");
        }
        pendingDeposits = 0;
        checkSupply();
    }

    private void work(Direction direction) {
        for (int i = 0; i < HONEST; i++) {
            Seat seat = new Seat(direction, i);
            if (crashes(attester(seat)::catchUp)) {
                attesters.remove(seat);
            }
        }
        if (crashes(relayers.computeIfAbsent(direction, this::relayer)::relayAll)) {
            relayers.remove(direction);
        }
        checkSupply();
    }

    private Relayer relayer(Direction direction) {
        Bridge seen = new Bridge(ROUTE, new Chain(mortal(world.home)), new Chain(mortal(world.foreign)));
        return new Relayer(
                new Delivery(seen, this::collect),
                direction,
                Transactor.exclusive(seen.target(direction).chain(), World.GUARDIAN));
    }

    private void checkSupply() {
        assertThat(world.minted())
                .isLessThanOrEqualTo(finalDeposits - withdrawals)
                .isLessThanOrEqualTo(abroad(ROUTE.foreign().gateway()));
    }

    /** The dishonest attesters respond first. They also send their forgery to the contract, with each signature twice. */
    private void collect(TransferId id, Predicate<Attestation> isEnough) {
        Transfer forged = new Transfer(id.number(), THIEF, 1, Word.ZERO);
        List<Attestation> lies = List.of(World.sign(4, id.direction(), forged), World.sign(5, id.direction(), forged));
        ByteBuffer doubled = ByteBuffer.allocate(4 * 65);
        for (Attestation lie : random.nextBoolean() ? lies : lies.reversed()) {
            doubled.put(lie.signature().shared()).put(lie.signature().shared());
            assertThat(isEnough.test(lie)).isFalse();
        }
        Gateway target = bridge.target(id.direction());
        assertThat(target.chain()
                        .rpc()
                        .exchange(
                                "eth_call",
                                Map.of(
                                        "from",
                                        THIEF,
                                        "to",
                                        target.end().gateway(),
                                        "data",
                                        target.complete(forged, Bytes.wrap(doubled.array()))
                                                .input()),
                                "latest")
                        .has("error"))
                .isTrue();
        for (int i = 0; i < HONEST; i++) {
            if (attester(new Seat(id.direction(), i))
                    .attestation(id.number())
                    .filter(isEnough)
                    .isPresent()) {
                return;
            }
        }
    }

    private Attester attester(Seat seat) {
        return attesters.computeIfAbsent(
                seat,
                _ -> World.attester(
                        seat.index(),
                        seat.direction(),
                        stores.computeIfAbsent(seat, _ -> new MemoryStore()),
                        mortal(bridge.source(seat.direction()).chain().rpc())));
    }

    /** The caller dies after the request has taken effect. */
    private Rpc mortal(Rpc node) {
        return (method, params) -> {
            JsonNode response = node.exchange(method, params);
            if (faulty && random.nextInt(REQUESTS_PER_CRASH) == 0) {
                throw new Killed();
            }
            return response;
        };
    }

    private boolean crashes(Runnable work) {
        try {
            work.run();
            return false;
        } catch (Killed _) {
            events.accept("crash");
            return true;
        }
    }

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
