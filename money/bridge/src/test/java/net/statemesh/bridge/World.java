// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.bridge.attest.Attester;
import net.statemesh.bridge.attest.TransferStore;
import net.statemesh.bridge.attest.Watcher;
import net.statemesh.bridge.relay.Delivery;
import net.statemesh.bridge.relay.Relayer;
import net.statemesh.bridge.route.Attestation;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Deployment;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Policy;
import net.statemesh.bridge.route.Route;
import net.statemesh.bridge.route.Sending;
import net.statemesh.bridge.route.Transfer;
import net.statemesh.contracts.Signatures;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.Token;
import net.statemesh.payments.evm.Artifact;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Contract;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.payments.evm.Rpc;
import net.statemesh.payments.evm.Transactor;

/** Two chains in memory with the real contracts, a token like USDT with 18 decimals, and six attesters. */
final class World {
    static final SigningKey USER = SigningKey.of(Word.of(101));
    static final SigningKey GUARDIAN = SigningKey.of(Word.of(102));
    static final List<SigningKey> KEYS =
            IntStream.rangeClosed(1, 6).mapToObj(i -> SigningKey.of(Word.of(i))).toList();
    static final Artifact TOKEN = Artifact.load(World.class, "QuirkyToken");
    static final Policy POLICY = new Policy(
            IntStream.range(0, 6)
                    .mapToObj(
                            i -> new Policy.Member("operator-" + i, KEYS.get(i).address(), "http://127.0.0.1:1"))
                    .toList(),
            4,
            List.of(GUARDIAN.address()),
            new Policy.Limits(1, 800, 1_000, 600, 1_500, 10_000));
    private static final MemoryChain HOME = new MemoryChain(7, 1_800_000_000);
    private static final MemoryChain FOREIGN = new MemoryChain(1, 1_800_000_000);
    static final Route ROUTE = deploy(new Chain(HOME), new Chain(FOREIGN), POLICY);

    final MemoryChain home = new MemoryChain(HOME);
    final MemoryChain foreign = new MemoryChain(FOREIGN);
    final Bridge bridge = new Bridge(ROUTE, new Chain(home), new Chain(foreign));
    final Sending sending = new Sending(bridge, USER);

    static Route deploy(Chain home, Chain foreign, Policy policy) {
        Transactor abroad = Transactor.shared(foreign, USER);
        Address token = abroad.deploy(TOKEN.creation("(uint8,address)", 18, USER.address()), Word.ZERO);
        Route route = new Deployment(Transactor.shared(home, USER), abroad, token, policy, _ -> {})
                .withCurrentPayments("USDT");
        new Token(foreign, token).allow(abroad, route.foreign().gateway(), BigInteger.TWO.pow(200));
        new Token(home, route.home().token())
                .allow(Transactor.shared(home, USER), route.home().gateway(), BigInteger.TWO.pow(200));
        return route;
    }

    void deposit(long micros) {
        send(bridge.vault().contract(), "deposit", ROUTE.home().chainId(), USER.address(), micros, Word.ZERO);
    }

    void callToken(String function, Object... arguments) {
        send(new Contract(bridge.foreign(), ROUTE.foreign().token(), TOKEN), function, arguments);
    }

    static void send(Contract contract, String function, Object... arguments) {
        Transactor.shared(contract.chain(), USER).send(contract.call(function, arguments));
    }

    void advance(long seconds) {
        home.advance(seconds);
        foreign.advance(seconds);
    }

    long minted() {
        return bridge.minter().token().contract().view("totalSupply").asLong();
    }

    static long micros(BigInteger units) {
        return units.divide(BigInteger.TEN.pow(12)).longValueExact();
    }

    static Attester attester(int index, Direction direction, TransferStore store, Rpc... sources) {
        return new Attester(ROUTE, direction, Stream.of(sources).map(Chain::new).toList(), store, KEYS.get(index), 100);
    }

    static Watcher watcher(Bridge bridge) {
        return new Watcher(bridge, GUARDIAN, 10, 10);
    }

    static Attestation sign(int index, Direction direction, Transfer transfer) {
        return new Attestation(transfer, Signatures.ofDigest(KEYS.get(index), ROUTE.digest(direction, transfer)));
    }

    /** Four honest attesters that are always up to date. */
    Delivery delivery() {
        return new Delivery(bridge, (id, isEnough) -> {
            for (int i = 0; i < POLICY.threshold(); i++) {
                Attester attester = attester(
                        i,
                        id.direction(),
                        new MemoryStore(),
                        bridge.source(id.direction()).chain().rpc());
                attester.catchUp();
                if (attester.attestation(id.number()).filter(isEnough).isPresent()) {
                    return;
                }
            }
        });
    }

    void relay(Direction direction) {
        new Relayer(
                        delivery(),
                        direction,
                        Transactor.exclusive(bridge.target(direction).chain(), GUARDIAN))
                .relayAll();
    }
}
