// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.WrongChainException;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.validator.event.SignedEvent;
import net.statemesh.validator.event.Signer;
import net.statemesh.validator.genesis.DevNetwork;

/** Validators in virtual time, with epochs of five seconds. A test stops, isolates and restarts them as an operator would. */
final class TestCluster {
    private static final long STEP_MILLIS = 50;
    private static final long PATIENCE_MILLIS = 120_000;
    private static final ChainRules RULES = new ChainRules(
            5_000, Long.MAX_VALUE, 30_000_000, 2_500, 100_000_000, Word.of(1_000_000_000), DevNetwork.coins(1));

    final TestChain chain;
    final List<Node> nodes = new ArrayList<>();
    Network network;
    long now = TestChain.START_MILLIS;
    private final Deque<Runnable> wire = new ArrayDeque<>();

    TestCluster(int validators, int protocolVersion) {
        chain = new TestChain(
                validators, "test", List.of(), dev -> dev.with(RULES, null).startingAt(protocolVersion));
        network = chain.network;
        chain.keys.forEach(key -> nodes.add(new Node(Signer.of(key))));
    }

    TestCluster startAll() {
        nodes.forEach(Node::start);
        return this;
    }

    Node follower() {
        nodes.add(new Node(null));
        return nodes.getLast().start();
    }

    void run(long millis) {
        for (long end = now + millis; now < end; now += STEP_MILLIS) {
            nodes.stream().filter(each -> each.isRunning).forEach(each -> each.core.tick(now));
            while (!wire.isEmpty()) {
                wire.remove().run();
            }
        }
    }

    void runUntil(BooleanSupplier condition) {
        for (long waited = 0; !condition.getAsBoolean(); waited += STEP_MILLIS) {
            assertThat(waited).as(nodes::toString).isLessThan(PATIENCE_MILLIS);
            run(STEP_MILLIS);
        }
    }

    /** Runs until these nodes are in a later epoch than any of them is now, and checks that they began it with the same block. */
    void assertContinue(List<Node> some) {
        int next = some.stream().mapToInt(Node::epoch).max().orElseThrow() + 1;
        runUntil(() -> some.stream().allMatch(each -> each.epoch() >= next));
        assertThat(some.stream()
                        .map(each -> ChainRecords.epoch(each.store, next).anchor())
                        .distinct())
                .hasSize(1);
        assertThat(some).allSatisfy(each -> assertThat(each.core.trouble()).isNull());
    }

    final class Node implements SigningLog, Outbox {
        final List<Bytes> signed = new ArrayList<>();
        final List<Long> penalized = new ArrayList<>();
        InMemoryStore store = new InMemoryStore();
        ChainCore core;
        int release = Protocol.LATEST;
        boolean isRunning;
        boolean isIsolated;
        private final Signer signer;

        private Node(Signer signer) {
            this.signer = signer;
        }

        Node start() {
            try {
                core = new ChainCore(
                        chain.surroundings(store, this),
                        network,
                        new Participation(signer, this, new Pace(40, 120, 200), nodes.size() > 1, release),
                        now);
            } catch (WrongChainException e) {
                throw new AssertionError(e);
            }
            isRunning = true;
            for (Node other : nodes) {
                if (other != this && other.isRunning) {
                    core.joined(nodes.indexOf(other));
                    other.core.joined(nodes.indexOf(this));
                }
            }
            return this;
        }

        int epoch() {
            return core.epoch().number();
        }

        int version() {
            return core.epoch().protocolVersion();
        }

        Header head() {
            return core.ledger().head();
        }

        @Override
        public void send(long peer, Message message) {
            Node to = nodes.get((int) peer);
            if (!isIsolated && !to.isIsolated && to.isRunning) {
                wire.add(() -> to.core.receive(nodes.indexOf(this), decoded(message), now));
            }
        }

        @Override
        public void penalize(long peer, String reason) {
            penalized.add(peer);
        }

        @Override
        public List<Bytes> events() {
            return List.copyOf(signed);
        }

        @Override
        public void append(Bytes event, Runnable meanwhile) {
            signed.add(event);
            meanwhile.run();
        }

        @Override
        public void dropOldest(int count) {
            signed.subList(0, count).clear();
        }

        @Override
        public String toString() {
            return isRunning ? "node at block " + head().number() + " of epoch " + epoch() : "stopped node";
        }
    }

    /** Events from a store have only their heads decoded until they have crossed the wire. */
    private Message decoded(Message message) {
        return switch (message) {
            case Message.Events all -> new Message.Events(decoded(all.events()));
            case Message.StreamPart part -> new Message.StreamPart(part.epoch(), decoded(part.events()), part.isEnd());
            default -> message;
        };
    }

    private List<SignedEvent> decoded(List<SignedEvent> events) {
        return events.stream()
                .map(each -> each.signer().equals(Address.ZERO) ? TestChain.decode(each.encoded()) : each)
                .toList();
    }
}
